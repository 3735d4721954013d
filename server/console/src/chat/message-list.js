import { html, useLayoutEffect, useMemo, useRef, useState } from "htm/preact";
import { day, sameDay } from "../lib/format.js";
import { Icon } from "../ui/icon.js";
import { Empty, ErrorNote } from "../ui/states.js";
import { Bubble, UnsentBubble } from "./bubble.js";
import { ScrollAnchor } from "./scroll-anchor.js";

/** @import { GroupInfo } from "peerlink" */

/** Messages of one sender within this time form one block. */
const BLOCK_MS = 5 * 60_000;

/**
 * @param {{session: import("./session.js").ChatSession, timeline: import("peerlink").Timeline, kind: string, info?: GroupInfo,
 *     names?: Map<string, string | undefined>, onAction: (action: import("./message-dialog.js").Action) => void}} props
 */
export function MessageList({ session, timeline, kind, info, names, onAction }) {
  const readOnly = info?.role === "reader";
  const scroller = useRef(/** @type {HTMLElement | null} */ (null));
  const anchor = useMemo(() => new ScrollAnchor(), []);
  const [atEnd, setAtEnd] = useState(true);

  const follow = () => {
    const element = /** @type {HTMLElement} */ (scroller.current);
    anchor.record(element, !timeline.hasNewer);
    setAtEnd(anchor.atEnd);
    if (timeline.error) return;
    if (element.scrollTop < element.clientHeight) void timeline.loadOlder();
    if (element.scrollHeight - element.scrollTop < 2 * element.clientHeight) void timeline.loadNewer();
  };
  const restore = () => {
    anchor.restore(/** @type {HTMLElement} */ (scroller.current));
    follow();
  };
  useLayoutEffect(restore);
  useLayoutEffect(() => {
    const resizing = new ResizeObserver(restore);
    resizing.observe(/** @type {HTMLElement} */ (scroller.current));
    return () => resizing.disconnect();
  }, []);
  // Before the paint, so that the list shows no unread count for a message that is on the screen.
  useLayoutEffect(() => {
    const markRead = () => kind !== "queue" && anchor.atEnd && !document.hidden && timeline.markRead();
    markRead();
    document.addEventListener("visibilitychange", markRead);
    return () => document.removeEventListener("visibilitychange", markRead);
  }, [timeline.items, atEnd, kind]);

  const messages = timeline.items.filter((item) => !item.pending);
  const unsent = timeline.items.filter((item) => item.pending);
  const seenUnsent = useRef(unsent.length);
  const jump = async () => {
    await timeline.loadNewest();
    anchor.atEnd = true;
    if (scroller.current) restore();
  };
  if (unsent.length > seenUnsent.current) void jump();
  seenUnsent.current = unsent.length;

  const byId = new Map(messages.map((message) => [message.id, message]));
  const rows = messages.flatMap((message, index) => {
    const previous = messages[index - 1];
    const newDay = !previous || !sameDay(previous.sentAt, message.sentAt);
    const first = newDay || previous.sender !== message.sender || message.sentAt.getTime() - previous.sentAt.getTime() > BLOCK_MS;
    const bubble = html`
      <${Bubble} key=${message.id} session=${session} timeline=${timeline} message=${message} first=${first} kind=${kind}
        quoted=${byId.get(message.inReplyTo ?? "")} names=${names} readOnly=${readOnly} onAction=${onAction} />
    `;
    return newDay ? [html`<li class="day" key=${`day ${message.id}`}>${day(message.sentAt)}</li>`, bubble] : [bubble];
  });
  const problem = timeline.error
    ? html`<div class="row"><${ErrorNote} error=${timeline.error} /><button class="button small" onClick=${() => timeline.refresh()}>Try again</button></div>`
    : null;

  const empty = messages.length + unsent.length === 0;
  const hidden = timeline.trimmedUpTo > (info?.visible_after ?? 0) ? "Earlier messages were deleted after their retention." : whyHidden(info);

  return html`
    <div class="history">
      <div ref=${scroller} class="messages" role="log" aria-live=${atEnd ? "polite" : "off"} aria-label="Messages" tabindex="0" onScroll=${follow}>
        ${timeline.hasOlder && html`<div class="more"><span class="spinner" /></div>`}
        ${empty &&
        (hidden
          ? html`<${Empty} icon="lock" title="Earlier messages are hidden"><p>${hidden} New messages appear here.</p><//>`
          : html`<${Empty} icon="chat" title=${timeline.thread ? "No replies yet" : "No messages yet"}>${!readOnly && html`<p>Write the first one below.</p>`}<//>`)}
        <ol>${hidden && !empty && !timeline.hasOlder && html`<li class="history-start">${hidden}</li>`}${rows}</ol>
        <ol class="unsent">${unsent.map((each) => html`<${UnsentBubble} key=${each.key} unsent=${each} timeline=${timeline} />`)}</ol>
        ${timeline.hasNewer && html`<div class="more"><span class="spinner" /></div>`}
      </div>
      <div class="floating">
        ${problem}
        ${!atEnd && html`<button class="button" onClick=${jump}><${Icon} name="down" />Newest messages</button>`}
      </div>
    </div>
  `;
}

/**
 * Explains why a member cannot see all of a group's messages, or returns undefined if it can.
 * @param {GroupInfo | undefined} info
 */
function whyHidden(info) {
  if (!info || info.visible_after === 0) return undefined;
  return info.history === "shared"
    ? "This group does not show you the messages that were sent before it shared its history, unless you were a member then."
    : "This group does not show you the messages that were sent while you were not a member.";
}
