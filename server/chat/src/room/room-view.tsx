import { counted } from "@peerlink/ui/format.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Empty, Failure, Loading } from "@peerlink/ui/states.tsx";
import { useChat } from "../context.ts";
import { InviteDialog } from "../dialogs/on-demand.tsx";
import type { Target } from "../model/reading.ts";
import type { Room } from "../model/room.ts";
import { Avatar, Name } from "../ui/person.tsx";
import { InvitationCard } from "../views/offers.tsx";
import { BackToList } from "../views/page.tsx";
import { RefusedMessages } from "../views/refused.tsx";
import { Conversation } from "./conversation.tsx";
import { JoinButton } from "./obstacle.tsx";
import { useOpenTimeline } from "./open-timeline.ts";
import { iconOf, RoomHeader } from "./room-header.tsx";
import { ThreadPane } from "./thread-pane.tsx";

/** A room, and the thread that is open beside it. The list of conversations must have loaded. */
export function RoomView({ name, thread, at }: { name: string; thread?: number; at?: number }) {
  const room = useStore(useChat().session.rooms.get(name));
  if (!room.isKnown) {
    return (
      <section class="room">{room.error ? <Failure error={room.error} retry={room.reload} /> : <Loading />}</section>
    );
  }
  if (room.isClosed) {
    return (
      <section class="room">
        <div class="bar narrow-only">
          <BackToList />
        </div>
        <Closed room={room} />
      </section>
    );
  }
  const { title, isQueue, isOutside } = room;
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
            linked={thread ? { kind: "root", sequence: thread } : at ? { kind: "linked", sequence: at } : undefined}
          />
        )}
      </section>
      {thread && !isOutside && <ThreadPane key={thread} room={room} root={thread} at={at} />}
    </>
  );
}

function Closed({ room }: { room: Room }) {
  const { session, host } = useChat();
  const Unavailable = host.extras?.Unavailable;
  const invitation = useStore(session.invitations).data?.find(({ group }) => group === room.name);
  if (invitation) {
    return (
      <Empty icon="lock" title="Join to read this conversation">
        <InvitationCard invitation={invitation} />
      </Empty>
    );
  }
  return (
    <Empty icon="lock" title="You cannot open this conversation">
      <p>It may be private, or it may no longer exist.</p>
      <RefusedMessages isShown={(name) => name === room.name} />
      {Unavailable && <Unavailable room={room} />}
    </Empty>
  );
}

function Messages({ room, linked }: { room: Room; linked?: Target }) {
  const open = useOpenTimeline({ name: room.name, thread: "none" }, room, linked);
  const { timeline } = open;
  // A deleted group is known only by its messages.
  const wasGroup = room.person && timeline.items.some((item) => !item.pending && item.group);
  if (wasGroup || timeline.error?.code === "UNKNOWN_CONVERSATION" || timeline.error?.code === "NOT_A_MEMBER") {
    return <Closed room={room} />;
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

function Beginning({ room, trimmedUpTo }: { room: Room; trimmedUpTo: number }) {
  const { overlays } = useChat();
  const { title, person, isChannel, isQueue, info } = room;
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
          <Icon name={iconOf(room)} />
        </span>
      )}
      <p class="empty-title">{person ? <Name peer={person} /> : <bdi>{title}</bdi>}</p>
      <p class="muted">
        This is the start of{" "}
        {person ? "your conversation" : isQueue ? "the queue" : isChannel ? "the channel" : "the group"}.
      </p>
      {!person && !isQueue && info?.members === 1 && room.isAdmin && (
        <p>
          <button class="button" onClick={() => overlays.open(InviteDialog, { room })}>
            <Icon name="plus" />
            Invite people
          </button>
        </p>
      )}
    </div>
  );
}

function Outside({ room }: { room: Room }) {
  const { title, info } = room;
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
      <JoinButton room={room} />
    </Empty>
  );
}
