import { counted } from "@peerlink/ui/format.ts";
import { useAction, usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Empty, ErrorNote, Failure, Loading } from "@peerlink/ui/states.tsx";
import type { GroupInfo, HttpApi } from "peerlink";
import type { ComponentChildren } from "preact";
import { useChat } from "../context.ts";
import { InviteDialog } from "../dialogs/members.tsx";
import { isAdmin, otherPerson } from "../model/rooms.ts";
import type { ChatSession } from "../model/session.ts";
import { explaining } from "../model/words.ts";
import { Avatar, Name } from "../ui/person.tsx";
import { Conversation, useOpenTimeline } from "./conversation.tsx";
import { RoomHeader } from "./room-header.tsx";
import { ThreadPane } from "./thread-pane.tsx";

/** What the views know about the open room. */
export interface RoomFacts {
  name: string;
  /** For people. */
  title: string;
  /** Its id. */
  conversation: string;
  isGroup: boolean;
  isChannel: boolean;
  isQueue: boolean;
  /** The other one, in a direct conversation. */
  person: string | undefined;
  info: GroupInfo | undefined;
  /** Why the user cannot write. */
  obstacle: ComponentChildren;
}

/** A room, and the thread that is open beside it. The list of conversations must have loaded. */
export function Room({ name, thread, at }: { name: string; thread?: number; at?: number }) {
  const { session, host } = useChat();
  const queueAnswer = host.extras?.useIsQueue ? host.extras.useIsQueue(name) : false;
  const isQueue = queueAnswer ?? false;
  useStore(session);
  useStore(session.conversations);
  useStore(session.people);
  const listed = session.listed(name);
  const group = usePoll(
    async () => (listed?.group === false ? null : findGroup(session.http, name)),
    [listed?.group, session.groupChanges],
  );
  const info = group.data ?? undefined;
  const isGroup = listed?.group ?? (isQueue || info !== undefined);
  const person = listed ? otherPerson(listed) : isGroup ? undefined : name;
  const isChannel = listed?.channel ?? info?.channel ?? false;
  const title = person
    ? session.people.nameOf(person)
    : `${isChannel ? "#" : ""}${info?.title || listed?.displayName || name}`;
  const conversation = isGroup ? name : [session.name, name].sort().join("~");
  const room = {
    name,
    title,
    conversation,
    isGroup,
    isChannel,
    isQueue,
    person,
    info,
    obstacle: obstacleOf(info, person, session),
  };

  if (!listed && (group.data === undefined || queueAnswer === undefined)) {
    return (
      <section class="room">{group.error ? <Failure error={group.error} retry={group.reload} /> : <Loading />}</section>
    );
  }
  const isOutside = !listed && info?.role === null;
  return (
    <>
      <section class="room" aria-label={title}>
        <RoomHeader room={room} />
        {isOutside ? (
          <Outside room={room} />
        ) : (
          <Messages
            key={isQueue}
            room={room}
            linked={thread ? { sequence: thread, marked: false } : at ? { sequence: at, marked: true } : undefined}
          />
        )}
      </section>
      {thread && !isOutside && <ThreadPane key={thread} room={room} root={thread} at={at} />}
    </>
  );
}

/** Returns null if the name is not that of a group that the user can see. */
function findGroup(http: HttpApi, name: string) {
  return http
    .group(name)
    .catch((error) =>
      ["NOT_FOUND", "INVALID", "FORBIDDEN", "CONFLICT"].includes(error.category) ? null : Promise.reject(error),
    );
}

function obstacleOf(info: GroupInfo | undefined, person: string | undefined, session: ChatSession) {
  if (info?.role === "reader") return "Only admins can write here.";
  if (info?.role === null)
    return (
      <>
        <span>You are not a member here.</span>
        <JoinButton name={info.group} />
      </>
    );
  return person && session.blocked.has(person) ? (
    <>
      <span>You blocked this person.</span>
      <UnblockButton peer={person} />
    </>
  ) : undefined;
}

function Messages({ room, linked }: { room: RoomFacts; linked?: { sequence: number; marked: boolean } }) {
  const { session, host } = useChat();
  const Unavailable = host.extras?.Unavailable;
  const open = useOpenTimeline(
    { name: room.name, thread: "none" },
    room.conversation,
    session.listed(room.name)?.firstUnread,
    linked,
  );
  const { timeline } = open;
  if (timeline.error?.code === "UNKNOWN_CONVERSATION" || timeline.error?.code === "NOT_A_MEMBER") {
    return (
      <Empty icon="lock" title="You cannot open this conversation">
        <p>It may be private, or it may no longer exist.</p>
        {Unavailable && <Unavailable name={room.name} />}
      </Empty>
    );
  }
  // Without a connection, the user can still write.
  if (!timeline.loaded && !timeline.error) return <Loading />;
  return (
    <Conversation
      open={open}
      room={room}
      label={`Messages in ${room.title}`}
      placeholder={`${room.isQueue ? "Add a job to" : "Message"} ${room.title}`}
      start={() => timeline.loaded && <Beginning room={room} trimmedUpTo={timeline.trimmedUpTo} />}
    />
  );
}

function Beginning({
  room: { name, title, person, isChannel, isQueue, info },
  trimmedUpTo,
}: {
  room: RoomFacts;
  trimmedUpTo: number;
}) {
  const { overlays } = useChat();
  const hiddenUpTo = isChannel ? 0 : (info?.visible_after ?? 0);
  if (trimmedUpTo > 0 || hiddenUpTo > 0) {
    return (
      <p class="history-start">
        {trimmedUpTo > hiddenUpTo
          ? "Older messages have been deleted automatically."
          : "You cannot see the messages from before you joined."}
      </p>
    );
  }
  return (
    <div class="beginning">
      {person ? (
        <Avatar peer={person} size="large" />
      ) : (
        <span class="empty-icon">
          <Icon name={isQueue ? "queues" : info?.private ? "lock" : isChannel ? "hash" : "groups"} />
        </span>
      )}
      <p class="empty-title">{person ? <Name peer={person} /> : <bdi>{title}</bdi>}</p>
      <p class="muted">
        This is the start of{" "}
        {person ? "your conversation" : isQueue ? "the queue" : isChannel ? "the channel" : "the group"}.
      </p>
      {!person && !isQueue && info?.members === 1 && isAdmin(info) && (
        <p>
          <button class="button" onClick={() => overlays.open(InviteDialog, { name, title })}>
            <Icon name="plus" />
            Invite people
          </button>
        </p>
      )}
    </div>
  );
}

function Outside({ room: { name, title, info } }: { room: RoomFacts }) {
  return (
    <Empty
      icon="hash"
      title={
        <>
          Join <bdi>{title}</bdi> to read it
        </>
      }
    >
      <p>{counted(info?.members ?? 0, "member")}</p>
      <JoinButton name={name} />
    </Empty>
  );
}

export async function join(session: ChatSession, name: string) {
  await session.http
    .joinGroup(name)
    .catch((error) =>
      error.code === "ALREADY_A_MEMBER"
        ? undefined
        : explaining({ NOT_PERMITTED: "You need an invitation to join. Ask an admin of the channel." })(error),
    );
  await session.groupsChanged();
}

function JoinButton({ name }: { name: string }) {
  const { session } = useChat();
  const { run, busy, error } = useAction(() => join(session, name));
  return (
    <>
      <button class="button primary" disabled={busy} onClick={run}>
        Join
      </button>
      <ErrorNote error={error} />
    </>
  );
}

function UnblockButton({ peer }: { peer: string }) {
  const { session, overlays } = useChat();
  return (
    <button class="button" onClick={() => session.setBlocked(peer, false).catch(overlays.fail)}>
      Unblock
    </button>
  );
}
