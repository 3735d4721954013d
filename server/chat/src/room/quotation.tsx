import { useRef } from "preact/hooks";
import { useChat } from "../context.ts";
import { excerpt, routeTo } from "../model/messages.ts";
import { useCopy } from "../ui/copy.ts";
import { Name } from "../ui/person.tsx";

/** One line of a quoted message, which leads to it. */
export function Quotation({ id }: { id: string }) {
  const { session, navigation } = useChat();
  const element = useRef<HTMLButtonElement>(null);
  const { message, isKnown } = useCopy(id, element);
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
      {content || (isKnown ? "The quoted message is not available" : "Quoted message")}
    </button>
  );
}
