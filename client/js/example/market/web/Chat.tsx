import type { Timeline, TimelineItem, TimelineMessage } from "peerlink";
import { useTimeline } from "peerlink/react";
import {
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from "react";
import { Composer } from "./Composer";
import { LoadError } from "./LoadError";
import { Message } from "./Message";
import type { Session } from "./session";

function onVisibilityChange(listener: () => void) {
  document.addEventListener("visibilitychange", listener);
  return () => document.removeEventListener("visibilitychange", listener);
}

export function Chat({
  session,
  timeline,
  title,
  root,
  jumps,
  onThread,
  onBack,
  children,
}: {
  session: Session;
  timeline: Timeline;
  title?: string;
  /** A thread's root, which belongs to the channel's timeline. */
  root?: { timeline: Timeline; item?: TimelineItem };
  /** Counts the finished jumps, because two of them can have the same anchor. */
  jumps?: number;
  onThread?: (root: number) => void;
  onBack: () => void;
  children?: ReactNode;
}) {
  const { items, error, typists, hasOlder, hasNewer, anchor } =
    useTimeline(timeline);
  const visible = useSyncExternalStore(
    onVisibilityChange,
    () => !document.hidden,
  );
  const log = useRef<HTMLDivElement>(null);
  const [editing, setEditing] = useState<TimelineMessage>();

  useEffect(() => {
    if (visible) timeline.markRead();
  }, [timeline, items, visible]);

  // A jump sets the anchor, and a return to the newest messages clears it.
  useEffect(() => {
    const found = log.current?.querySelector("[aria-current=true]");
    if (found) found.scrollIntoView({ block: "center" });
    else log.current?.scrollTo(0, 0);
  }, [anchor, jumps]);

  return (
    <section className="chat">
      <header>
        <button
          className={root ? undefined : "back"}
          aria-label={root ? "Back to the channel" : "Back to the orders"}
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
      {children}
      <LoadError
        what="The chat"
        error={error}
        onRetry={() => void timeline.refresh()}
      />
      <div className="messages" role="log" ref={log}>
        <ol>
          {root?.item && (
            <Message
              session={session}
              item={root.item}
              timeline={root.timeline}
            />
          )}
          {root && <li className="notice">Replies</li>}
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
              session={session}
              isAnchor={!item.pending && item.id === anchor}
              onEdit={setEditing}
              onThread={onThread}
            />
          ))}
          {hasNewer && (
            <li>
              <button onClick={() => void timeline.loadNewer()}>
                Newer messages
              </button>{" "}
              <button onClick={() => void timeline.loadNewest()}>
                Newest messages
              </button>
            </li>
          )}
        </ol>
      </div>
      <Composer
        key={editing?.id}
        session={session}
        timeline={timeline}
        editing={editing}
        onDone={() => setEditing(undefined)}
      />
    </section>
  );
}
