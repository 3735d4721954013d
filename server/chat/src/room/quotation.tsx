import { usePoll, useSeen } from "@peerlink/ui/hooks.ts";
import { useRef } from "preact/hooks";
import { useChat } from "../context.ts";
import { excerpt, type Message, readMessage, routeTo } from "../model/messages.ts";
import { Name } from "../ui/person.tsx";

/**
 * One line of a quoted message, which leads to it.
 * Without `known`, it reads the message once it is on the screen.
 */
export function Quotation({ id, known }: { id: string; known?: Message }) {
  const { session, navigation } = useChat();
  const element = useRef<HTMLButtonElement>(null);
  const isNeeded = useSeen(element) && !known;
  const { data, error } = usePoll(async () => (isNeeded ? readMessage(session, id) : undefined), [id, isNeeded]);
  const message = known ?? data;
  const content = message && !session.blocked.has(message.sender) && (
    <>
      <b>
        <Name peer={message.sender} />
      </b>{" "}
      <bdi>{excerpt(message)}</bdi>
    </>
  );
  return (
    <button
      ref={element}
      type="button"
      class="quotation"
      disabled={!content}
      onClick={() => message && navigation.go(routeTo(message, session.name))}
    >
      {content || (error || message ? "The quoted message is not available" : "Quoted message")}
    </button>
  );
}
