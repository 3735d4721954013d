import { html, useEffect, useLayoutEffect, useRef, useState } from "htm/preact";
import { clockOrDate, counted } from "../lib/format.js";
import { useStore } from "../lib/hooks.js";
import { Avatar, named } from "../ui/avatar.js";
import { Icon } from "../ui/icon.js";
import { Empty, Failure, Loading } from "../ui/states.js";
import { preview } from "./message.js";
import { isMuted } from "./mute-button.js";

/** @import { ChatSession } from "./session.js" */

const ROW_HEIGHT = 64;
/** Rows beyond each edge of the screen. They also let the Tab key reach the next row. */
const OVERSCAN = 8;

/**
 * Renders only the rows on the screen, and loads the next page near the end.
 * @param {{session: ChatSession, open: string}} props
 */
export function ConversationList({ session, open }) {
  const conversations = useStore(session.conversations);
  useStore(session.activity);
  useStore(session.senderNames);
  const scroller = useRef(/** @type {HTMLElement | null} */ (null));
  const [top, setTop] = useState(0);
  const [screenRows, setScreenRows] = useState(0);
  useLayoutEffect(() => {
    const element = /** @type {HTMLElement} */ (scroller.current);
    const resizing = new ResizeObserver(() => setScreenRows(Math.ceil(element.clientHeight / ROW_HEIGHT)));
    resizing.observe(element);
    return () => resizing.disconnect();
  }, []);

  const { items, loaded, error } = conversations;
  const first = Math.max(0, top - OVERSCAN);
  const end = top + screenRows + OVERSCAN;
  useEffect(() => {
    if (!error && end + 2 * OVERSCAN >= items.length) void conversations.loadMore();
  }, [end, items.length, loaded, error]);

  const onScroll = () => setTop(Math.floor((scroller.current?.scrollTop ?? 0) / ROW_HEIGHT));
  const extent = { paddingTop: `${first * ROW_HEIGHT}px`, height: `${items.length * ROW_HEIGHT}px` };
  return html`
    <div ref=${scroller} class="conversations" onScroll=${onScroll}>
      <ul aria-label="Conversations" style=${extent}>
        ${items.slice(first, end).map((conversation) => row(session, conversation, conversation.name === open))}
      </ul>
      ${error ? html`<${Failure} error=${error} retry=${() => (loaded && conversations.hasMore ? conversations.loadMore() : conversations.refresh())} />` : null}
      ${!loaded && !error && html`<${Loading} />`}
      ${loaded && items.length === 0 && html`<${Empty} icon="peers" title="No conversations yet"><p>Select + to start one.</p><//>`}
    </div>
  `;
}

/**
 * @param {ChatSession} session
 * @param {import("peerlink").ConversationItem} conversation
 * @param {boolean} selected
 */
function row({ activity, senderNames, name: self }, conversation, selected) {
  const { name, displayName, group, activeAt, lastMessage: last, unread, unreadMentions, unreadIsMinimum } = conversation;
  const [typist] = activity.typingIn(name);
  const author = last?.sender === self ? "You: " : group && last ? html`<bdi>${senderNames.of(last.sender, name)}</bdi>: ` : "";
  // A group may have messages that this member cannot see.
  const none = group ? "No messages to show" : "No messages yet";
  const count = unread > 999 ? "999+" : `${unread}${unreadIsMinimum ? "+" : ""}`;
  const label = `${count} unread${unreadMentions > 0 ? `, ${counted(unreadMentions, "mention")}` : ""}`;
  return html`
    <li key=${name}>
      <a class=${unread > 0 ? "conversation unread" : "conversation"} href=${`#/chat/${name}`} aria-current=${selected ? "true" : undefined}>
        <${Avatar} name=${name} label=${displayName} group=${group} online=${!group && activity.isOnline(name)} />
        <b>${named(name, displayName)}</b>
        <time>${isMuted(conversation) && html`<span role="img" aria-label="Muted"><${Icon} name="muted" /></span>`}${activeAt && clockOrDate(activeAt)}</time>
        ${typist
          ? html`<span class="preview typing">${group ? `${senderNames.of(typist, name)} is typing…` : "typing…"}</span>`
          : html`<span class="preview">${author}<bdi class=${last?.retracted || last?.withheld ? "omitted" : undefined}>${last ? preview(last) : none}</bdi></span>`}
        ${unread > 0 && html`<span class="badge" aria-label=${label}>${unreadMentions > 0 && "@ "}${count}</span>`}
      </a>
    </li>
  `;
}
