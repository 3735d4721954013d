// The frame of the views that are not a room, and the cards that they list.
import { clockOrDate, dateTime } from "@peerlink/ui/format.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { type ComponentChildren, createContext } from "preact";
import { useContext, useLayoutEffect, useRef } from "preact/hooks";
import { useChat } from "../context.ts";
import { type Message, roomOf, routeTo } from "../model/messages.ts";
import type { Route } from "../model/routes.ts";
import { Body } from "../room/body.tsx";
import { useCopy } from "../ui/copy.ts";
import { Link } from "../ui/link.tsx";
import { Avatar, Name } from "../ui/person.tsx";

/** The list that has led to the open room, and the thread that it has opened there. */
export const CameFrom = createContext<{ list: Route; thread?: number } | undefined>(undefined);

/** On a phone, each list is a screen of its own. */
export function BackToList() {
  const list = useContext(CameFrom)?.list ?? {};
  return (
    !useChat().host.room && (
      <Link class="icon-button narrow-only" to={list} aria-label="Back to the list">
        <Icon name="back" />
      </Link>
    )
  );
}

export function Page({
  icon,
  title,
  action,
  toolbar,
  children,
}: {
  icon: string;
  title: string;
  action?: ComponentChildren;
  toolbar?: ComponentChildren;
  children: ComponentChildren;
}) {
  const { room } = useChat().host;
  return (
    <section class="page" aria-label={title}>
      <div class="bar">
        {room ? (
          <Link class="icon-button" to={{ room }} aria-label="Back to the conversation">
            <Icon name="back" />
          </Link>
        ) : (
          <BackToList />
        )}
        <Icon name={icon} />
        <div class="two-lines">
          <h1>{title}</h1>
        </div>
        {action}
      </div>
      {toolbar && <div class="toolbar">{toolbar}</div>}
      <div class="page-content" tabindex={0}>
        <div class="column">{children}</div>
      </div>
    </section>
  );
}

/** A message outside its room. A click anywhere but on its own links opens it in its place. */
export function MessageCard({ message: found, query, unread }: { message: Message; query?: string; unread?: boolean }) {
  const { session, navigation } = useChat();
  useStore(session.people);
  const card = useRef<HTMLLIElement>(null);
  const copy = useCopy(found.id, card, found);
  const message = copy.message ?? (copy.isKnown ? { ...found, retracted: true } : found);
  const route = routeTo(message, session.name);
  useLayoutEffect(() => showExcerpt(card.current?.querySelector(".text")), [message, query]);
  const onClick = (event: MouseEvent) => {
    if (!(event.target as Element).closest("a, button") && getSelection()?.isCollapsed !== false) navigation.go(route);
  };
  return (
    <li ref={card} class={unread ? "card unread" : "card"} onClick={onClick}>
      <Link class="card-place" to={route}>
        <span class="label">
          {message.thread ? "Thread in " : ""}
          <bdi>{session.titleOf(roomOf(message.id, session.name))}</bdi>
        </span>
        {unread && <span class="new">New</span>}
        <time title={dateTime(message.sentAt)}>{clockOrDate(message.sentAt)}</time>
      </Link>
      <div class="card-message">
        <Avatar peer={message.sender} />
        <div class="content">
          <b class="author">
            <Name peer={message.sender} />
          </b>
          <Body message={message} query={query} />
        </div>
      </div>
    </li>
  );
}

/** A card has room for about nine lines. For a longer text, it shows the part with the first marked word or mention. */
function showExcerpt(text: HTMLElement | null | undefined) {
  if (!text) return;
  const mark = text.querySelector("mark, .mention.me");
  if (mark) {
    text.scrollTop += mark.getBoundingClientRect().top - text.getBoundingClientRect().top - text.clientHeight / 2;
  }
  text.classList.toggle("cut-above", text.scrollTop > 0);
  text.classList.toggle("cut-below", text.scrollTop + text.clientHeight < text.scrollHeight - 1);
}
