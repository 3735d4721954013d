import type { Timeline, TimelineMessage } from "peerlink";
import { useTimeline } from "peerlink/react";
import {
  useEffect,
  useState,
  useSyncExternalStore,
  type FormEvent,
} from "react";
import { LoadError } from "./LoadError";
import { Message } from "./Message";

function onVisibilityChange(listener: () => void) {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

export function Chat({
  timeline,
  title,
  self,
  onBack,
}: {
  timeline: Timeline;
  title?: string;
  self: string;
  onBack: () => void;
}) {
  const { items, error, typists, hasOlder, hasNewer } = useTimeline(timeline);
  const visible = useSyncExternalStore(
    onVisibilityChange,
    () => !document.hidden,
  );
  const [text, setText] = useState("");
  const [editing, setEditing] = useState<TimelineMessage>();

  useEffect(() => {
    if (visible) timeline.markRead();
  }, [timeline, items, visible]);

  function compose(message?: TimelineMessage) {
    setEditing(message);
    setText(message?.text ?? "");
  }

  function type(value: string) {
    setText(value);
    timeline.signalTyping();
  }

  function submit(event: FormEvent) {
    event.preventDefault();
    void (editing ? timeline.edit(editing.id, text) : timeline.send(text));
    compose();
  }

  return (
    <section className="chat">
      <header>
        <button
          className="back"
          aria-label="Back to the orders"
          onClick={onBack}
        >
          ←
        </button>
        <h2>{title}</h2>
        {typists.map((peer) => (
          <small key={peer}>
            <span className="person">{peer}</span> is typing…
          </small>
        ))}
      </header>
      <LoadError
        what="The chat"
        error={error}
        onRetry={() => void timeline.refresh()}
      />
      <div className="messages" role="log">
        <ol>
          {hasOlder && (
            <li>
              <button onClick={() => void timeline.loadOlder()}>
                Older messages
              </button>
            </li>
          )}
          {items.map((item) => (
            <Message
              key={item.key}
              item={item}
              timeline={timeline}
              own={item.sender === self}
              onEdit={compose}
            />
          ))}
          {hasNewer && (
            <li>
              <button onClick={() => void timeline.loadNewest()}>
                Newest messages
              </button>
            </li>
          )}
        </ol>
      </div>
      <form onSubmit={submit}>
        <input
          aria-label="Message"
          placeholder="Message, or ask @assistant"
          maxLength={2_000}
          value={text}
          onChange={(event) => type(event.target.value)}
        />
        {editing && (
          <button type="button" onClick={() => compose()}>
            Cancel
          </button>
        )}
        <button className="primary" disabled={!text.trim()}>
          {editing ? "Save" : "Send"}
        </button>
      </form>
    </section>
  );
}
