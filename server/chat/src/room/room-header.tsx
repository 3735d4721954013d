import { anchorOf, ConfirmDialog, Menu } from "@peerlink/ui/dialog.tsx";
import { clockOrDate, counted } from "@peerlink/ui/format.ts";
import { Icon, IconButton } from "@peerlink/ui/icon.tsx";
import { type Chat, useChat } from "../context.ts";
import { EditChannelDialog } from "../dialogs/channel-forms.tsx";
import { MembersDialog } from "../dialogs/members.tsx";
import { ProfileDialog } from "../dialogs/profile.tsx";
import { attention, isAdmin, isMuted } from "../model/rooms.ts";
import { renderPlain } from "../text/plain.tsx";
import { Link } from "../ui/link.tsx";
import { Avatar, Name } from "../ui/person.tsx";
import { BackToList } from "../views/page.tsx";
import type { RoomFacts } from "./room.tsx";

export function RoomHeader({ room }: { room: RoomFacts }) {
  const chat = useChat();
  const { session, overlays } = chat;
  const { name, title, person, isChannel, info } = room;
  const listed = session.listed(name);
  const presence = person ? session.presenceOf(person) : undefined;
  const seen =
    presence?.state === "ONLINE" ? "Online" : presence?.lastSeen && `Last seen ${clockOrDate(presence.lastSeen)}`;
  const hasMembers = !person && info?.role;

  return (
    <div class="bar">
      <BackToList />
      {person ? (
        <Avatar peer={person} online={presence?.state === "ONLINE"} />
      ) : (
        <Icon name={room.isQueue ? "queues" : info?.private ? "lock" : isChannel ? "hash" : "groups"} />
      )}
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
      {listed && isMuted(listed) && (
        <span class="muted" role="img" title="Muted" aria-label="Muted">
          <Icon name="muted" />
        </span>
      )}
      {hasMembers && (
        <button
          class="button small quiet wide-only"
          aria-label={counted(info.members, "member")}
          onClick={() => overlays.open(MembersDialog, { name, title })}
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

function optionsOf({ session, overlays, navigation, host }: Chat, room: RoomFacts) {
  const { name, title, person, isChannel, info } = room;
  const { http } = session;
  const listed = session.listed(name);
  const noun = isChannel ? "channel" : "group";
  const level = listed && isMuted(listed) ? attention(listed) : "unmuted";
  const setMute = (request: () => Promise<void>) => () =>
    request().then(() => session.conversations.refresh(), overlays.fail);
  const leave = async () => {
    await http.leaveGroup(name);
    navigation.go({ view: "browse" });
    await session.groupsChanged();
  };
  const warning = info?.private ? "You need a new invitation to return." : "You can join it again later.";
  const isBlocked = session.blocked.has(person ?? "");
  const last = listed?.lastMessage;
  return [
    person
      ? { icon: "peers", label: "View profile", run: () => overlays.open(ProfileDialog, { peer: person }) }
      : undefined,
    !person && info?.role
      ? {
          icon: "peers",
          label: isAdmin(info) ? "Members and invitations" : "Members",
          run: () => overlays.open(MembersDialog, { name, title }),
        }
      : undefined,
    !person &&
      info &&
      isAdmin(info) && {
        icon: "edit",
        label: "Edit name and topic",
        run: () => overlays.open(EditChannelDialog, { info }),
      },
    ...(host.extras?.roomItems?.(room) ?? []),
    last &&
      listed.unread > 0 && {
        icon: "checks",
        label: "Mark as read",
        run: () => session.client.markRead(last.id).catch(overlays.fail),
      },
    listed && {
      icon: "bell",
      label: "Notify as usual",
      checked: level === "unmuted",
      run: setMute(() => http.unmute(name)),
    },
    listed &&
      !person && {
        icon: "at",
        label: "Only mentions",
        checked: level === "mentions",
        run: setMute(() => http.mute(name, { except: "mentions" })),
      },
    listed && { icon: "muted", label: "Mute", checked: level === "none", run: setMute(() => http.mute(name)) },
    person && person !== session.name
      ? {
          icon: "cancel",
          label: isBlocked ? "Unblock" : "Block",
          danger: !isBlocked,
          run: () => session.setBlocked(person, !isBlocked).catch(overlays.fail),
        }
      : undefined,
    !person &&
      !host.room &&
      Boolean(info?.role) && {
        icon: "leave",
        label: `Leave ${noun}`,
        danger: true,
        run: () => overlays.open(ConfirmDialog, { title: `Leave ${title}?`, warning, verb: "Leave", action: leave }),
      },
  ];
}
