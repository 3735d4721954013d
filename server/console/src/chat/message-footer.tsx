import type { ChatSession, People } from "@peerlink/chat";
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import type { Status, TimelineMessage } from "peerlink";
import { useEffect, useRef, useState } from "preact/hooks";
import { readRecipients } from "../model/peer.ts";

interface Props {
  session: ChatSession;
  message: TimelineMessage;
}

const NAMES_SHOWN_MAX = 5;

const WORDS: Record<string, string> = {
  READ: "Read by",
  DELIVERED: "Delivered to",
  SENT: "Waiting for",
  FAILED: "Failed for",
  EXPIRED: "Expired for",
  CANCELLED: "Cancelled for",
  LEFT: "Left:",
};

/** A message's headers, and the states that its ticks do not explain. */
export function MessageFooter({ session, message }: Props) {
  const { id, states = {} } = message;
  const headers = Object.entries(message.headers);
  // A channel's messages have no recipients to count.
  const explained = id.includes("~")
    ? Boolean(states.FAILED || states.EXPIRED || states.CANCELLED)
    : Object.keys(states).length > 0;
  return (
    <>
      {headers.length > 0 && (
        <dl class="headers">
          {headers.map(([name, value]) => (
            <>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </>
          ))}
        </dl>
      )}
      {explained && <Recipients session={session} message={message} />}
    </>
  );
}

/** Names the recipients in each state. That takes a request, so it waits until the line is on the screen. */
function Recipients({ session, message: { id, states } }: Props) {
  const people = useStore(session.people);
  const element = useRef<HTMLParagraphElement>(null);
  const [seen, setSeen] = useState("");
  useEffect(() => {
    const observer = new IntersectionObserver(
      (changes) => changes.at(-1)?.isIntersecting && setSeen(JSON.stringify(states)),
    );
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [states]);
  const { data, error } = usePoll(async () => (seen ? readRecipients(session, id) : undefined), [seen]);
  const counts = Object.entries(states ?? {}).map(([state, count]) => `${WORDS[state]} ${count}`);
  return (
    <p ref={element} class="receipts">
      {data && !error ? recipientsText(data, people) : counts.join(" · ")}
    </p>
  );
}

function recipientsText({ recipients, more }: Status, people: People) {
  const parts = Object.entries(WORDS).flatMap(([state, words]) => {
    const all = recipients.filter((each) => each.state === state);
    const names = all
      .slice(0, NAMES_SHOWN_MAX)
      .map(({ peer, reason }) => people.nameOf(peer) + (reason ? ` (${reason})` : ""));
    const others = all.length > names.length ? ` and ${all.length - names.length} more` : "";
    return all.length > 0 ? [`${words} ${names.join(", ")}${others}`] : [];
  });
  return [...parts, ...(more ? [`of the first ${recipients.length.toLocaleString()} recipients`] : [])].join(" · ");
}
