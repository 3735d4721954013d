import type { Timeline, TimelineItem, TimelineMessage } from "peerlink";
import { attachmentsOf } from "../attachments";
import { Photo } from "./Photo";
import type { Session } from "./session";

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
  session: Session;
  isAnchor?: boolean;
  onEdit?: (message: TimelineMessage) => void;
  onThread?: (root: number) => void;
}

function stateOf(item: TimelineItem): string {
  if (item.waitingUntil) return "Waiting…";
  if (item.pending) return item.error ? "Not sent" : "Sending…";
  if (item.changing) return "Saving…";
  if (item.states?.READ) return "Read";
  if (item.states?.DELIVERED) return "Delivered";
  // A channel's message has no recipients, and so no states.
  const hasEnded =
    Object.keys(item.states ?? {}).length > 0 && !item.states?.SENT;
  return hasEnded ? "Not delivered" : "Sent";
}

export function Message(props: Props) {
  const { item, timeline, session, isAnchor, onEdit, onThread } = props;
  if (item.headers.kind === "notice")
    return <li className="notice">{item.text}</li>;
  const message = item.pending ? undefined : item;
  const replies = message?.replies ?? 0;
  const threadButton = message && onThread && (
    <button onClick={() => onThread(message.sequence)}>
      {replies === 0
        ? "Reply"
        : replies === 1
          ? "1 reply"
          : `${replies} replies`}
    </button>
  );
  if (message?.retracted)
    return (
      <li className="notice">Message deleted {replies > 0 && threadButton}</li>
    );
  if (message?.withheld)
    return <li className="notice">Edited after you left</li>;
  const isToday = item.sentAt.toDateString() === new Date().toDateString();
  const dateStyle = isToday ? undefined : "medium";
  const time = item.sentAt.toLocaleString([], {
    dateStyle,
    timeStyle: "short",
  });
  const own = item.sender === session.client.name;
  const isMentioned = item.mentions?.includes(session.client.name);
  const isAssistant = item.headers.kind === "assistant";

  return (
    <li className={own ? "message own" : "message"} aria-current={isAnchor}>
      {timeline.thread && !own && !isAssistant && (
        <small className="person">{item.sender}</small>
      )}
      {attachmentsOf(item.headers).map((attachment) => (
        <Photo
          key={attachment.key}
          session={session}
          attachment={attachment}
          messageId={message?.id}
        />
      ))}
      {(item.text || isAssistant) && (
        <p
          className={isMentioned && !own ? "mention" : undefined}
          aria-busy={message?.stream === "open"}
        >
          {item.text}
        </p>
      )}
      <footer>
        <small>
          {[
            isAssistant && "Assistant",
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
        {threadButton}
        {message && !message.imported && own && onEdit && (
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
