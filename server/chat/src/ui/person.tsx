import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Initials } from "@peerlink/ui/initials.tsx";
import type { ConversationItem } from "peerlink";
import { useChat } from "../context.ts";
import { otherPerson } from "../model/attention.ts";

export function Name({ peer }: { peer: string }) {
  const people = useStore(useChat().session.people);
  const distinction = people.distinction(peer);
  return (
    <>
      <bdi>{people.nameOf(peer) || "…"}</bdi>
      {distinction && (
        <>
          {" "}
          <small class="muted">{distinction}</small>
        </>
      )}
    </>
  );
}

export function Avatar({ peer, size, online }: { peer: string; size?: "small" | "large"; online?: boolean }) {
  const people = useStore(useChat().session.people);
  return <Initials name={people.nameOf(peer)} seed={peer} size={size} online={online} />;
}

/** The sign and the name of a conversation. */
export function RoomLabel({ room }: { room: ConversationItem }) {
  const { session } = useChat();
  const person = otherPerson(room);
  if (!person) {
    return (
      <>
        <Icon name={!room.channel ? "groups" : room.private ? "lock" : "hash"} />
        <span class="label">
          <bdi>{room.displayName ?? room.name}</bdi>
          {room.channel && room.private && <span class="visually-hidden"> (private)</span>}
        </span>
      </>
    );
  }
  return (
    <>
      <Avatar peer={person} size="small" online={session.presenceOf(person)?.state === "ONLINE"} />
      <span class="label">
        <Name peer={person} />
        {person === session.name && (
          <>
            {" "}
            <small class="muted">you</small>
          </>
        )}
      </span>
    </>
  );
}
