import { html, useLayoutEffect, useRef, useState } from "htm/preact";
import { valueOf } from "../ui/forms.js";
import { Icon, IconButton } from "../ui/icon.js";
import { excerpt } from "./message.js";

const TYPING_REPEAT_MS = 3_000;

/**
 * @param {{session: import("./session.js").ChatSession, thread: import("./thread.js").Thread,
 *     replyTo?: import("./message.js").ChatMessage, endReply: () => void}} props
 */
export function Composer({ session, thread, replyTo, endReply }) {
  const { name } = thread;
  const input = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const signalledAt = useRef(-Infinity);
  const [, setEdits] = useState(0);
  const text = session.drafts.get(name) ?? "";
  useLayoutEffect(() => {
    // On a phone, the focus would cover the thread with the keyboard.
    if (replyTo || matchMedia("(pointer: fine)").matches) input.current?.focus();
  }, [replyTo]);

  const setText = (/** @type {string} */ value) => {
    if (value) session.drafts.set(name, value);
    else session.drafts.delete(name);
    setEdits((count) => count + 1);
  };
  const onInput = (/** @type {Event} */ event) => {
    const stopped = valueOf(event) === "";
    setText(valueOf(event));
    if (thread.isQueue || !session.connected || (!stopped && performance.now() - signalledAt.current < TYPING_REPEAT_MS)) return;
    signalledAt.current = stopped ? -Infinity : performance.now();
    // A lost signal needs no report.
    session.http.typing(name, { stopped }).catch(() => {});
  };
  const send = (/** @type {Event} */ event) => {
    event.preventDefault();
    const draft = session.drafts.get(name) ?? "";
    if (!draft.trim()) return;
    thread.jumpToNewest();
    void session.send({ to: name, text: draft, inReplyTo: replyTo?.id });
    signalledAt.current = -Infinity;
    setText("");
    endReply();
  };
  const onKeyDown = (/** @type {KeyboardEvent} */ event) => {
    if (event.isComposing) return;
    if (event.key === "Enter" && !event.shiftKey) send(event);
    if (event.key === "Escape") endReply();
  };

  return html`
    <form class="composer" onSubmit=${send}>
      ${replyTo &&
      html`
        <div class="replying">
          <blockquote>Reply to <b>${replyTo.sender}</b> <bdi>${excerpt(replyTo)}</bdi></blockquote>
          <${IconButton} icon="close" label="Cancel the reply" onClick=${endReply} />
        </div>
      `}
      <div class="row">
        <textarea ref=${input} rows="1" dir="auto" aria-label="Message" placeholder=${`${thread.isQueue ? "Add a job to" : "Message"} ${name}`}
          value=${text} onInput=${onInput} onKeyDown=${onKeyDown} />
        <button class="button primary send" aria-label="Send" disabled=${!text.trim()}><${Icon} name="send" /></button>
      </div>
    </form>
  `;
}
