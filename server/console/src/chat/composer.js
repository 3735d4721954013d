import { html, useLayoutEffect, useRef, useState } from "htm/preact";
import { valueOf } from "../ui/forms.js";
import { Icon, IconButton } from "../ui/icon.js";
import { toastError } from "../ui/toasts.js";
import { quotation } from "./bubble.js";
import { ScheduleDialog } from "./schedule-dialog.js";

/**
 * @param {{session: import("./session.js").ChatSession, timeline: import("peerlink").Timeline, isQueue: boolean,
 *     replyTo?: import("peerlink").TimelineMessage, endReply: () => void}} props
 */
export function Composer({ session, timeline, isQueue, replyTo, endReply }) {
  const { name } = timeline;
  const input = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const [, setEdits] = useState(0);
  const [scheduling, setScheduling] = useState(false);
  const text = session.drafts.get(name) ?? "";
  useLayoutEffect(() => {
    // On a phone, the focus would cover the thread with the keyboard.
    if (replyTo || matchMedia("(pointer: fine)").matches) input.current?.focus();
  }, [replyTo?.id]);

  const setText = (/** @type {string} */ value) => {
    if (value) session.drafts.set(name, value);
    else session.drafts.delete(name);
    setEdits((count) => count + 1);
  };
  const onInput = (/** @type {Event} */ event) => {
    setText(valueOf(event));
    if (!isQueue && session.connected) timeline.signalTyping({ stopped: valueOf(event) === "" });
  };
  const clear = () => {
    setText("");
    endReply();
  };
  const send = (/** @type {Event} */ event) => {
    event.preventDefault();
    const draft = session.drafts.get(name) ?? "";
    if (!draft.trim()) return;
    timeline.send(draft, { inReplyTo: replyTo?.id }).catch(toastError);
    clear();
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
          <blockquote>Reply to ${quotation(replyTo)}</blockquote>
          <${IconButton} icon="close" label="Cancel the reply" onClick=${endReply} />
        </div>
      `}
      <div class="row">
        <textarea ref=${input} rows="1" dir="auto" aria-label="Message" placeholder=${`${isQueue ? "Add a job to" : "Message"} ${name}`}
          value=${text} onInput=${onInput} onKeyDown=${onKeyDown} />
        <${IconButton} icon="clock" label="Send later" disabled=${!text.trim()} onClick=${() => setScheduling(true)} />
        <button class="button primary send" aria-label="Send" disabled=${!text.trim()}><${Icon} name="send" /></button>
      </div>
    </form>
    ${scheduling &&
    html`
      <${ScheduleDialog} session=${session} message=${{ to: name, text, inReplyTo: replyTo?.id }} onScheduled=${clear}
        onClose=${() => setScheduling(false)} />
    `}
  `;
}
