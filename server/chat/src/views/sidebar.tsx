import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { Badge, Failure } from "@peerlink/ui/states.tsx";
import type { ConversationItem } from "peerlink";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { SettingsDialog } from "../dialogs/on-demand.tsx";
import { Switcher } from "../dialogs/switcher.tsx";
import { attention, badge, isMuted, otherPerson } from "../model/attention.ts";
import { ROOMS_MAX } from "../model/session.ts";
import { Link } from "../ui/link.tsx";
import { Avatar, Name, RoomLabel } from "../ui/person.tsx";
import { Invitations, NotificationOffer } from "./offers.tsx";
import { RefusedMessages } from "./refused.tsx";

const DIRECT_SHOWN = 15;
const CHANNELS_SHOWN = 100;

const byName = (one: ConversationItem, other: ConversationItem) =>
  (one.displayName ?? one.name).localeCompare(other.displayName ?? other.name);

export function Sidebar() {
  const { session, navigation, overlays, host } = useChat();
  const Items = host.extras?.SidebarItems;
  const conversations = useStore(session.conversations);
  useStore(session.threads);
  useStore(session.seenMentions);
  useStore(session);
  const { route } = useStore(navigation);
  const counts = session.counts();
  const rooms = conversations.items;
  const groups = rooms.filter((room) => !room.channel && !otherPerson(room));
  const view = (name: "search" | "threads" | "mentions", icon: string, label: string, count = 0) => (
    <li>
      <Link
        class={count > 0 ? "item unread" : "item"}
        to={{ view: name }}
        aria-current={route.view === name ? "page" : undefined}
      >
        <Icon name={icon} />
        <span class="label">{label}</span>
        <Badge count={count} />
      </Link>
    </li>
  );

  return (
    <nav class="sidebar" aria-label="Conversations">
      <div class="bar">
        <button class="jump" onClick={() => overlays.open(Switcher, {})}>
          <span class="label">Jump to…</span>
          <kbd class="wide-only" aria-hidden="true">
            {/Mac|iPad/.test(navigator.userAgent) ? "⌘K" : "Ctrl K"}
          </kbd>
        </button>
        <IconButton icon="compose" label="New message" onClick={() => overlays.open(Switcher, { onlyPeople: true })} />
      </div>
      <div class="sidebar-content">
        <ul>
          {view("threads", "chat", "Threads", counts.threads)}
          {view("mentions", "at", "Mentions", counts.mentions)}
          {view("search", "search", "Search")}
        </ul>
        <RefusedMessages isShown={(room) => room !== route.room} />
        <Invitations />
        <Section title="Channels" rooms={rooms.filter((room) => room.channel)} shown={CHANNELS_SHOWN} order={byName}>
          <Link class="item quiet" to={{ view: "browse" }} aria-current={route.view === "browse" ? "page" : undefined}>
            <Icon name="plus" />
            <span class="label">Browse channels</span>
          </Link>
        </Section>
        {groups.length > 0 && <Section title="Groups" rooms={groups} shown={DIRECT_SHOWN} />}
        <Section title="Direct messages" rooms={rooms.filter(otherPerson)} shown={DIRECT_SHOWN}>
          <button class="item quiet" onClick={() => overlays.open(Switcher, { onlyPeople: true })}>
            <Icon name="plus" />
            <span class="label">Find people</span>
          </button>
        </Section>
        {conversations.hasMore && rooms.length >= ROOMS_MAX && (
          <p class="history-start">Older conversations are neither listed nor counted. “Jump to” finds their people.</p>
        )}
        {Items && <Items />}
        {!conversations.loaded && conversations.error ? (
          <Failure error={conversations.error} retry={() => conversations.refresh()} />
        ) : null}
      </div>
      <NotificationOffer />
      <button class="me" onClick={host.extras?.openAccount ?? (() => overlays.open(SettingsDialog, {}))}>
        <Avatar peer={session.name} online={session.connected} />
        <span class="label">
          <b>
            <Name peer={session.name} />
          </b>
        </span>
        <span class="visually-hidden">Settings</span>
        <Icon name="settings" />
      </button>
    </nav>
  );
}

/** Shows the most recently active rooms, and every one with something unread. */
function Section({
  title,
  rooms,
  shown,
  order,
  children,
}: {
  title: string;
  rooms: ConversationItem[];
  shown: number;
  order?: typeof byName;
  children?: ComponentChildren;
}) {
  const { session, navigation } = useChat();
  const drafts = useStore(session.drafts);
  const [extra, setExtra] = useState(0);
  const visible = rooms.filter(
    (room, index) => index < shown + extra || room.unread > 0 || room.name === navigation.route.room,
  );
  const row = (room: ConversationItem) => {
    const isOpen = room.name === navigation.route.room;
    const count = badge(session.seenMentions.subtractFrom(room), attention(room));
    const isUnread = room.unread > 0 && !isMuted(room);
    return (
      <li key={room.name}>
        <Link
          class={`item${isUnread ? " unread" : ""}${isMuted(room) ? " quiet" : ""}`}
          to={{ room: room.name }}
          aria-current={isOpen ? "page" : undefined}
        >
          <RoomLabel room={room} />
          {!isOpen && drafts.has(room.name) && (
            <span class="muted" role="img" title="Draft" aria-label="Draft">
              <Icon name="edit" />
            </span>
          )}
          {isMuted(room) && (
            <span role="img" aria-label="Muted">
              <Icon name="muted" />
            </span>
          )}
          {count > 0 ? (
            <Badge count={count} label={attention(room) === "all" ? "unread" : "unread mentions"} />
          ) : (
            isUnread && <span class="dot" role="img" aria-label="unread" />
          )}
        </Link>
      </li>
    );
  };
  return (
    <>
      <h2>{title}</h2>
      <ul aria-label={title}>{(order ? visible.sort(order) : visible).map(row)}</ul>
      {visible.length < rooms.length && (
        <button class="item quiet" onClick={() => setExtra(extra + 50)}>
          <Icon name="down" />
          <span class="label">Show more</span>
        </button>
      )}
      {children}
    </>
  );
}
