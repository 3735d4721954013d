import { html, useState } from "htm/preact";
import { useChat } from "../context.js";
import { ProfileDialog } from "../dialogs/profile.js";
import { clock, counted, dateTime } from "../lib/format.js";
import { Memo } from "../lib/memo.js";
import { describe } from "../model/words.js";
import { Icon } from "../ui/icon.js";
import { Link } from "../ui/link.js";
import { Avatar, Name } from "../ui/person.js";
import { Body } from "./body.js";
import { MessageActions, useReactionPicker } from "./message-actions.js";
import { MessageEditor } from "./message-editor.js";
import { Quotation } from "./quotation.js";
import { tick, ticks } from "./ticks.js";

/** @import { Reaction, TimelineItem } from "peerlink" */
/** @import { Message } from "../model/messages.js" */
/** @import { Place } from "./message-list.js" */

/**
 * @typedef {object} RowProps
 * @property {TimelineItem} message
 * @property {Place} place
 * @property {boolean} first starts an author's block
 * @property {Message} [quoted]
 * @property {boolean} [target] a link or a search has led here
 * @property {boolean} [editing]
 * @property {boolean} [blocked] the user has blocked its author
 * @property {number} [unreadReplies]
 */

const STREAMS = { open: "writing…", aborted: "stopped", interrupted: "interrupted", done: "" };

/**
 * A list renders all its rows for each new message, so an unchanged row reuses its nodes.
 * @param {RowProps} props
 */
export function MessageRow(props) {
  const inputs = [props.message, props.place, props.first, props.quoted, props.target, props.editing, props.blocked, props.unreadReplies];
  return html`<${Memo} inputs=${inputs} render=${() => html`<${Row} ...${props} />`} />`;
}

/** @param {RowProps} props */
function Row({ message, place, first, quoted, target, editing, blocked, unreadReplies = 0 }) {
  const { session, overlays, host } = useChat();
  const Footer = host.extras?.MessageFooter;
  // Only the row under the pointer or with the focus has buttons, which keeps the page small and the tab order short.
  const [pointed, setPointed] = useState(false);
  const [focused, setFocused] = useState(false);
  const [revealed, setRevealed] = useState(false);
  const stored = message.pending ? undefined : message;
  const { sender, sentAt, inReplyTo, error } = message;
  const hidden = blocked && !revealed;
  const hasAuthor = first && !stored?.placeholder;
  const classes = Object.entries({ message: true, first, target, unsent: !stored, mentioned: sender !== session.name && !hidden && message.mentions?.includes(session.name) });
  const onFocusOut = (/** @type {FocusEvent} */ event) => {
    // A menu returns the focus to its button, which must then still exist.
    const next = /** @type {Element | null} */ (event.relatedTarget);
    if (!(/** @type {Element} */ (event.currentTarget).contains(next)) && !next?.closest("dialog")) setFocused(false);
  };
  const time = html`<time datetime=${sentAt.toISOString()} title=${dateTime(sentAt)}>${clock(sentAt)}</time>`;

  return html`
    <div class=${classes.flatMap(([name, applies]) => (applies ? [name] : [])).join(" ")} data-id=${stored?.id} tabindex="-1"
      onpointerenter=${(/** @type {PointerEvent} */ event) => setPointed(event.pointerType === "mouse")} onpointerleave=${() => setPointed(false)}
      onfocusin=${() => setFocused(true)} onfocusout=${onFocusOut}>
      <div class="gutter">${hasAuthor ? html`<${Avatar} peer=${sender} />` : (pointed || focused) && time}</div>
      <div class="content">
        ${hasAuthor
          ? html`
              <div class="byline">
                <button type="button" class="author" tabindex=${focused ? 0 : -1} onClick=${() => overlays.open(ProfileDialog, { peer: sender })}><${Name} peer=${sender} /></button>
                ${time}
              </div>
            `
          : !stored?.placeholder && html`<span class="visually-hidden"><${Name} peer=${sender} />:</span>`}
        ${inReplyTo && !hidden && !stored?.retracted && html`<${Quotation} id=${inReplyTo} known=${quoted} />`}
        ${hidden
          ? html`<p class="omitted">You blocked this person. <button class="text-button" onClick=${() => setRevealed(true)}>Show the message</button></p>`
          : editing && stored
            ? html`<${MessageEditor} message=${stored} place=${place} />`
            : html`<div class="body"><div class="said"><${Body} message=${message} /></div><${Status} message=${message} place=${place} /></div>`}
        ${stored && Footer && html`<${Footer} message=${stored} />`}
        ${stored && stored.reactions.length > 0 && html`<${Reactions} message=${stored} place=${place} />`}
        ${stored?.replies && place.timeline.thread === "none"
          ? html`
              <${Link} class="replies" to=${{ room: place.timeline.name, thread: stored.sequence }}>
                <${Icon} name="chat" />${counted(stored.replies, "reply", "replies")}${unreadReplies > 0 && html` <span class="new">${unreadReplies} new</span>`}
              <//>
            `
          : null}
        ${error && !editing && !(message.pending && message.repeats) && html`<${Refused} message=${message} place=${place} />`}
      </div>
      ${stored && !stored.retracted && !editing && (pointed || focused) && html`<${MessageActions} message=${stored} place=${place} />`}
    </div>
  `;
}

/** @param {{message: TimelineItem, place: {hasTicks: boolean, isQueue: boolean}}} props */
function Status({ message, place: { hasTicks, isQueue } }) {
  const { session } = useChat();
  const waiting = message.waitingUntil && html`<span title=${`You are writing quickly. It is sent at ${clock(message.waitingUntil)}.`}>waiting</span>`;
  if (message.pending) {
    return html`<span class="status">${waiting}${message.error && !message.repeats ? tick("failed", "alert", "Not sent") : tick("sending", "clock", "Sending")}</span>`;
  }
  const { stream, editedAt, changing, sender, states, retracted } = message;
  const mark = changing ? tick("sending", "clock", "Sending the change") : hasTicks && sender === session.name && !retracted && !message.imported && ticks(states, isQueue);
  if (!(stream || editedAt || mark)) return null;
  return html`
    <span class="status">
      ${stream && html`<span class=${`stream ${stream}`}>${STREAMS[stream]}</span>`}${editedAt && !retracted && html`<span class="edited" title=${dateTime(editedAt)}>edited</span>`}${waiting}${mark}
    </span>
  `;
}

/** @param {{message: Message, place: Place}} props */
function Reactions({ message, place }) {
  const { overlays } = useChat();
  const pick = useReactionPicker(message, place);
  const toggle = (/** @type {Reaction} */ { key, mine }) => place.timeline[mine ? "unreact" : "react"](message.id, key).catch(overlays.fail);
  return html`
    <div class="reactions">
      ${message.reactions.map(
        (each) => html`<button key=${each.key} class="reaction" aria-pressed=${String(each.mine)} onClick=${() => toggle(each)}><bdi>${each.key}</bdi> ${each.count}</button>`,
      )}
      <button class="reaction add" tabindex="-1" title="Add a reaction" aria-label="Add a reaction" onClick=${pick}><${Icon} name="react" /></button>
    </div>
  `;
}

/** @param {{message: TimelineItem, place: Place}} props */
function Refused({ message: { key, error, pending }, place: { timeline } }) {
  return html`
    <p class="refused" role="alert">
      <span>${pending ? "Not sent." : "Not changed."} ${describe(error)}</span>
      <button class="text-button" onClick=${() => timeline.retry(key)}>Try again</button>
      <button class="text-button" onClick=${() => timeline.discard(key)}>Discard</button>
    </p>
  `;
}
