import type { Timeline, TimelineItem, TimelineMessage } from "peerlink";

/** The routers accept only these; see issuer.conf. */
const EMOJI = ["👍", "🎉"];
const STREAM_STATES = {
  open: "Writing…",
  done: "",
  aborted: "Stopped",
  interrupted: "Interrupted",
};

interface Props {
  item: TimelineItem;
  timeline: Timeline;
  own: boolean;
  onEdit: (message: TimelineMessage) => void;
}

function stateOf(item: TimelineItem): string {
  if (item.waitingUntil) return "Waiting…";
  if (item.pending) return item.error ? "Not sent" : "Sending…";
  if (item.changing) return "Saving…";
  if (item.states?.READ) return "Read";
  if (item.states?.DELIVERED) return "Delivered";
  return item.states && !item.states.SENT ? "Not delivered" : "Sent";
}

export function Message({ item, timeline, own, onEdit }: Props) {
  if (item.headers.kind === "notice")
    return <li className="notice">{item.text}</li>;
  const message = item.pending ? undefined : item;
  if (message?.retracted) return <li className="notice">Message deleted</li>;
  if (message?.withheld)
    return <li className="notice">Edited after you left</li>;
  const time = item.sentAt.toLocaleTimeString([], { timeStyle: "short" });

  return (
    <li className={own ? "message own" : "message"}>
      <p aria-busy={message?.stream === "open"}>{item.text}</p>
      <footer>
        <small>
          {[
            item.headers.kind === "assistant" && "Assistant",
            time,
            message?.stream && STREAM_STATES[message.stream],
            message?.editedAt && "Edited",
            own && stateOf(item),
          ]
            .filter(Boolean)
            .join(" · ")}
        </small>
        {message &&
          EMOJI.map((emoji) => (
            <Reaction
              key={emoji}
              emoji={emoji}
              message={message}
              timeline={timeline}
            />
          ))}
        {message && own && (
          <button onClick={() => onEdit(message)}>Edit</button>
        )}
        {message && own && (
          <button onClick={() => void timeline.retract(message.id)}>
            Delete
          </button>
        )}
      </footer>
      {item.error && (
        <div role="alert">
          {item.error.message}{" "}
          <button onClick={() => void timeline.retry(item.key)}>Retry</button>{" "}
          <button onClick={() => timeline.discard(item.key)}>Discard</button>
        </div>
      )}
    </li>
  );
}

function Reaction({
  emoji,
  message,
  timeline,
}: {
  emoji: string;
  message: TimelineMessage;
  timeline: Timeline;
}) {
  const { count, mine = false } =
    message.reactions.find(({ key }) => key === emoji) ?? {};
  const toggle = () =>
    void (mine
      ? timeline.unreact(message.id, emoji)
      : timeline.react(message.id, emoji));
  return (
    <button
      className={count ? "used" : "unused"}
      aria-pressed={mine}
      onClick={toggle}
    >
      {emoji} {count}
    </button>
  );
}
