import { anchorOf, Menu } from "@peerlink/ui/dialog.tsx";
import { clockOrDate, counted } from "@peerlink/ui/format.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { useChat } from "../context.ts";
import { MembersDialog } from "../dialogs/on-demand.tsx";
import type { Room } from "../model/room.ts";
import { renderPlain } from "../text/plain.tsx";
import { Link } from "../ui/link.tsx";
import { Avatar, Name } from "../ui/person.tsx";
import { BackToList } from "../views/page.tsx";
import { optionsOf } from "./room-menu.ts";

export function RoomHeader({ room }: { room: Room }) {
  const chat = useChat();
  const { session, overlays } = chat;
  const { name, title, person, isChannel, info, listed } = room;

  const presence = person ? session.presenceOf(person) : undefined;
  const seen =
    presence?.state === "ONLINE" ? "Online" : presence?.lastSeen && `Last seen ${clockOrDate(presence.lastSeen)}`;
  const hasMembers = !person && info?.role;

  return (
    <div class="bar">
      <BackToList />
      {person ? <Avatar peer={person} online={presence?.state === "ONLINE"} /> : <Icon name={iconOf(room)} />}
      <div class="two-lines">
        <h1>{person ? <Name peer={person} /> : <bdi>{isChannel ? title.slice(1) : title}</bdi>}</h1>
        {room.isQueue && <span>Work queue: each message is a job for one worker</span>}
        {person
          ? seen && <span>{seen}</span>
          : info?.topic && (
              <div class="topic" title={info.topic}>
                {renderPlain(info.topic.replaceAll("```", "`"), (text) => text)}
              </div>
            )}
      </div>
      {room.muteLevel !== "unmuted" && (
        <span class="muted" role="img" title="Muted" aria-label="Muted">
          <Icon name="muted" />
        </span>
      )}
      {hasMembers && (
        <button
          class="button small quiet wide-only"
          aria-label={counted(info.members, "member")}
          onClick={() => overlays.open(MembersDialog, { room })}
        >
          <Icon name="peers" />
          {info.members.toLocaleString()}
        </button>
      )}
      {listed && (
        <Link class="icon-button" to={{ view: "search", within: name }} title="Search here" aria-label="Search here">
          <Icon name="search" />
        </Link>
      )}
      {(listed || person || room.isQueue) && (
        <IconButton
          icon="more"
          label="Options"
          onClick={(event: Event) =>
            overlays.open(Menu, { label: "Options", anchor: anchorOf(event), items: optionsOf(chat, room) })
          }
        />
      )}
    </div>
  );
}

export function iconOf({ isQueue, isChannel, isPrivate }: Room) {
  if (isQueue) return "queues";
  if (isPrivate) return "lock";
  return isChannel ? "hash" : "groups";
}
