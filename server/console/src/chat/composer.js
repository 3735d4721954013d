import { html, useLayoutEffect, useRef, useState } from "htm/preact";
import { valueOf } from "../ui/forms.js";
import { Icon, IconButton } from "../ui/icon.js";
import { toastError } from "../ui/toasts.js";
import { quotation } from "./bubble.js";
import { mentionsIn } from "./message.js";
import { ScheduleDialog } from "./schedule-dialog.js";
import { viewKey } from "./session.js";

/**
 * @param {{session: import("./session.js").ChatSession, timeline: import("peerlink").Timeline, kind: string,
 *     replyTo?: import("peerlink").TimelineMessage, endReply: () => void}} props
 */
export function Composer({ session, timeline, kind, replyTo, endReply }) {
  const { name } = timeline;
  const key = viewKey(timeline);
  const isQueue = kind === "queue";
  const thread = timeline.thread === "none" ? undefined : timeline.thread;
  const referencesOf = (/** @type {string} */ draft) => ({ inReplyTo: replyTo?.id, thread, mentions: kind === "group" ? mentionsIn(draft) : [] });
  const input = useRef(/** @type {HTMLTextAreaElement | null} */ (null));
  const [, setEdits] = useState(0);
  const [scheduling, setScheduling] = useState(false);
  const text = session.drafts.get(key) ?? "";
  useLayoutEffect(() => {
    // On a phone, the focus would cover the thread with the keyboard.
    if (replyTo || matchMedia("(pointer: fine)").matches) input.current?.focus();
  }, [replyTo?.id]);

  const setText = (/** @type {string} */ value) => {
    if (value) session.drafts.set(key, value);
    else session.drafts.delete(key);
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
    const draft = session.drafts.get(key) ?? "";
    if (!draft.trim()) return;
    timeline.send(draft, referencesOf(draft)).catch(toastError);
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
        <textarea ref=${input} rows="1" dir="auto" aria-label="Message" placeholder=${thread ? "Reply in the thread" : `${isQueue ? "Add a job to" : "Message"} ${name}`}
          value=${text} onInput=${onInput} onKeyDown=${onKeyDown} />
        <${IconButton} icon="clock" label="Send later" disabled=${!text.trim()} onClick=${() => setScheduling(true)} />
        <button class="button primary send" aria-label="Send" disabled=${!text.trim()}><${Icon} name="send" /></button>
      </div>
    </form>
    ${scheduling &&
    html`
      <${ScheduleDialog} session=${session} message=${{ to: name, text, ...referencesOf(text) }} onScheduled=${clear}
        onClose=${() => setScheduling(false)} />
    `}
  `;
}
