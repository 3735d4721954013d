import { html, useEffect, useMemo, useRef, useState } from "htm/preact";
import { clock, dateTime, number } from "../lib/format.js";
import { usePoll } from "../lib/hooks.js";
import { hueOf, named } from "../ui/avatar.js";
import { Icon, IconButton } from "../ui/icon.js";
import { describe } from "../ui/states.js";
import { toastError } from "../ui/toasts.js";
import { excerpt, fromContent } from "./message.js";

/** @import { HttpApi, PendingMessage, Reaction, StateCounts, Status, Timeline, TimelineMessage } from "peerlink" */
/** @typedef {Map<string, string | undefined>} Names display names by peer */

const RECIPIENTS_MAX = 1_000;
const NAMES_SHOWN_MAX = 5;

/** @type {Record<string, string>} */
const WORDS = {
  READ: "Read by",
  DELIVERED: "Delivered to",
  SENT: "Waiting for",
  FAILED: "Failed for",
  EXPIRED: "Expired for",
  CANCELLED: "Cancelled for",
  LEFT: "Left:",
};

const STREAMS = { open: "writing…", aborted: "stopped", interrupted: "interrupted" };

/**
 * @param {{session: import("./session.js").ChatSession, timeline: Timeline, message: TimelineMessage, first: boolean, kind: string,
 *     quoted?: TimelineMessage, names?: Names, readOnly: boolean, onAction: (action: import("./message-dialog.js").Action) => void}} props
 *     `first` starts a sender's block
 */
export function Bubble({ session: { http, name: self }, timeline, message, first, kind, quoted, names, readOnly, onAction }) {
  return useMemo(() => {
    const { id, sender, sentAt, editedAt, inReplyTo, retracted, reactions, states, changing, error, stream, waitingUntil, thread, replies, mentions } = message;
    const { text, note, code, headers } = fromContent(message);
    const isStarting = stream === "open" && !text;
    const own = sender === self;
    const threadLink = kind !== "queue" && !timeline.thread && `#/chat/${timeline.name}/${thread ?? message.sequence}`;
    // A channel's messages have no recipients to count.
    const explained = states && Object.keys(states).length > 0 && (kind !== "peer" || retracted || states.FAILED || states.EXPIRED || states.CANCELLED);
    const action = (/** @type {string} */ icon, /** @type {string} */ verb) =>
      !retracted && html`<${IconButton} icon=${icon} label=${verb} onClick=${() => onAction({ verb, message })} />`;
    const reaction = (/** @type {Reaction} */ { key, count, mine }) => html`
      <button key=${key} class="reaction" aria-pressed=${mine} onClick=${() => timeline[mine ? "unreact" : "react"](id, key).catch(toastError)}>
        <bdi>${key}</bdi> ${count}
      </button>
    `;
    return html`
      <li class=${`message${own ? " own" : ""}${first ? " first" : ""}${!own && mentions?.includes(self) ? " mentioned" : ""}`} data-id=${id} tabindex="-1">
        <div class="bubble">
          <div class="bubble-body">
            <b class=${kind !== "peer" && first && !own ? "sender" : "visually-hidden"} style=${{ "--hue": String(hueOf(sender)) }}>
              ${named(sender, names?.get(sender))}
            </b>
            ${inReplyTo && html`<blockquote>${quoted ? quotation(quoted, names) : `Reply to ${inReplyTo}`}</blockquote>`}
            ${text && html`<p class=${code ? "text mono" : "text"} dir="auto">${text}</p>`}
            ${note && !isStarting && html`<p class="text omitted">${note}</p>`}
            ${mentions && html`<p class="mentions">Mentions ${mentions.map((peer) => (peer === self ? "you" : names?.get(peer) || peer)).join(", ")}</p>`}
            ${threadLink && (thread || replies) && html`<a class="thread-link" href=${threadLink}>${replies ? `${number(replies)} ${replies === 1 ? "reply" : "replies"}` : "In a thread"}</a>`}
            ${headers.length > 0 && html`<dl class="headers">${headers.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`}
          </div>
          <span class="meta">
            ${stream && stream !== "done" && html`<span class=${`stream ${stream}`}>${STREAMS[stream]}</span>`}
            ${editedAt && html`<span title=${dateTime(editedAt)}>edited</span>`}
            <time title=${dateTime(sentAt)}>${clock(sentAt)}</time>${changing ? sending("Sending the change", waitingUntil) : own && ticks(states)}
          </span>
        </div>
        <div class="actions">
          ${kind !== "queue" && action("react", "React")}
          ${!readOnly && action("reply", "Reply")}
          ${threadLink && !readOnly && !retracted && html`<a class="icon-button" href=${threadLink} title="Open the thread" aria-label="Open the thread"><${Icon} name="chat" /></a>`}
          ${own && !readOnly && !note && !message.imported && kind !== "queue" && action("edit", "Edit")}
          ${own && action("trash", "Retract")}
          <a class="icon-button" href=${`#/trace/${id}`} title="Trace" aria-label="Trace"><${Icon} name="trace" /></a>
        </div>
        ${reactions.length > 0 && html`<div class="reactions">${reactions.map(reaction)}</div>`}
        ${error && failure(timeline, message, "Try again")}
        ${explained && html`<${Recipients} http=${http} message=${message} names=${names} />`}
      </li>
    `;
  }, [message, first, kind, quoted, names, readOnly]);
}

/**
 * @param {TimelineMessage} message
 * @param {Names} [names]
 */
export function quotation(message, names) {
  const { sender, retracted, withheld } = message;
  return html`<b title=${sender}><bdi>${names?.get(sender) || sender}</bdi></b> <bdi class=${retracted || withheld ? "omitted" : undefined}>${excerpt(fromContent(message))}</bdi>`;
}

/** @param {{unsent: PendingMessage, timeline: Timeline}} props */
export function UnsentBubble({ unsent, timeline }) {
  const { text, error, waitingUntil } = unsent;
  const uncertain = error?.code === "OUTCOME_UNKNOWN";
  return html`
    <li class="message own">
      <div class="bubble">
        <p class="text" dir="auto">${text}</p>
        <span class="meta">${error ? mark("failed", "alert", uncertain ? "Outcome unknown" : "Not sent") : sending("Sending", waitingUntil)}</span>
      </div>
      ${error && failure(timeline, unsent, "Send again")}
    </li>
  `;
}

/**
 * @param {Timeline} timeline
 * @param {PendingMessage | TimelineMessage} item whose send or change failed
 * @param {string} retryLabel
 */
function failure(timeline, { key, error }, retryLabel) {
  return html`
    <p class="receipts bad" role="alert">
      ${describe(error)}
      <button class="button small" onClick=${() => timeline.retry(key)}>${retryLabel}</button>
      <button class="button small" onClick=${() => timeline.discard(key)}>Discard</button>
    </p>
  `;
}

/**
 * The state that all recipients have reached, apart from those that left the group. The line below the message names those for
 * which it failed, so they decide the mark only if nobody else has it or can still get it.
 * @param {StateCounts} [states]
 */
function ticks({ SENT, DELIVERED, READ, FAILED, EXPIRED, CANCELLED } = {}) {
  if ((FAILED || EXPIRED) && !(SENT || DELIVERED || READ)) return mark("failed", "alert", "Not delivered");
  if (CANCELLED) return mark("cancelled", "cancel", "Cancelled");
  if (SENT || !(DELIVERED || READ)) return mark("sent", "check", "Sent");
  return DELIVERED ? mark("delivered", "checks", "Delivered") : mark("read", "checks", "Read");
}

/**
 * @param {string} label
 * @param {Date | undefined} waitingUntil
 */
function sending(label, waitingUntil) {
  return html`${waitingUntil && html`<span title=${`A rate limit applies until ${dateTime(waitingUntil)}`}>waiting</span>`}${mark("sending", "clock", label)}`;
}

/**
 * @param {string} state
 * @param {string} icon
 * @param {string} label
 */
function mark(state, icon, label) {
  return html`<span class=${`ticks ${state}`} role="img" title=${label} aria-label=${label}><${Icon} name=${icon} /></span>`;
}

/**
 * Names the recipients in each state. That takes a request, so it waits until the line is on the screen.
 * @param {{http: HttpApi, message: TimelineMessage, names?: Names}} props
 */
function Recipients({ http, message: { id, states }, names }) {
  const element = useRef(/** @type {HTMLElement | null} */ (null));
  const [seen, setSeen] = useState("");
  useEffect(() => {
    const observer = new IntersectionObserver((changes) => changes.at(-1)?.isIntersecting && setSeen(JSON.stringify(states)));
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [states]);
  const { data, error } = usePoll(async () => (seen ? http.status(id, { limit: RECIPIENTS_MAX }) : undefined), [seen]);
  const counts = Object.entries(states ?? {}).map(([state, count]) => `${WORDS[state]} ${count}`);
  return html`<p ref=${element} class="receipts">${data && !error ? recipientsText(data, names) : counts.join(" · ")}</p>`;
}

/**
 * @param {Status} status
 * @param {Names} [displayNames]
 */
function recipientsText({ recipients, more }, displayNames) {
  const parts = Object.entries(WORDS).flatMap(([state, words]) => {
    const names = recipients.filter((each) => each.state === state).map(({ peer, reason }) => (displayNames?.get(peer) || peer) + (reason ? ` (${reason})` : ""));
    const others = names.length > NAMES_SHOWN_MAX ? ` and ${names.length - NAMES_SHOWN_MAX} more` : "";
    return names.length > 0 ? [`${words} ${names.slice(0, NAMES_SHOWN_MAX).join(", ")}${others}`] : [];
  });
  return [...parts, ...(more ? [`of the first ${recipients.length.toLocaleString()} recipients`] : [])].join(" · ");
}
