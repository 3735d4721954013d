// The messages and the composer of a room or a thread.
import { hasKeyboard } from "@peerlink/ui/forms.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import type { Timeline } from "peerlink";
import type { ComponentChildren } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { draftKey } from "../model/drafts.ts";
import type { Room } from "../model/room.ts";
import { Composer, type ComposerHandle } from "./composer.tsx";
import { isEditable } from "./message-actions.tsx";
import { MessageList, type Place } from "./message-list.tsx";
import { Obstacle } from "./obstacle.tsx";
import type { useOpenTimeline } from "./open-timeline.ts";

export interface ConversationProps {
  open: ReturnType<typeof useOpenTimeline>;
  room: Room;
  label: string;
  placeholder: string;
  /** Renders what stands above the first message. */
  start: (place: Place, editing: string | undefined) => ComponentChildren;
}

export function Conversation({ open: { timeline, reading }, room, label, placeholder, start }: ConversationProps) {
  const { session, host } = useChat();
  const { isAdmin, isChannel, isQueue, obstacle } = room;
  const AboveComposer = host.extras?.AboveComposer;
  const composer = useRef<ComposerHandle>(null);
  const [chosen, setEditing] = useState<string | undefined>(undefined);
  const unfinished = useStore(session.drafts).edits(draftKey(timeline));
  const editing = chosen ?? unfinished.at(-1)?.id;
  const [dragging, setDragging] = useState(false);
  const canWrite = !obstacle;
  const place = useMemo(() => {
    const edit = (id: string | undefined) => {
      setEditing(id);
      if (!id && hasKeyboard()) composer.current?.focus();
    };
    return {
      timeline,
      canWrite,
      isAdmin,
      hasTicks: !isChannel,
      isQueue,
      edit,
      quote: (id: string) => composer.current?.quote(id),
    };
  }, [timeline, canWrite, isAdmin, isChannel, isQueue]);

  const editLast = () =>
    setEditing(
      timeline.items.flatMap((item) => (!item.pending && isEditable(item, session.name) ? [item.id] : [])).at(-1),
    );
  const onDrag = (event: DragEvent) => {
    if (!canWrite || !event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    setDragging(event.type === "dragover");
    if (event.type === "drop") composer.current?.attach([...event.dataTransfer.files]);
  };
  return (
    <div
      class={dragging ? "conversation dragging" : "conversation"}
      onDragOver={onDrag}
      onDragLeave={onDrag}
      onDrop={onDrag}
    >
      <MessageList place={place} label={label} start={start(place, editing)} reading={reading} editing={editing} />
      <div class="below">
        {AboveComposer && timeline.thread === "none" && <AboveComposer room={room} />}
        {obstacle ? (
          <Obstacle room={room} />
        ) : (
          <Composer timeline={timeline} room={room} placeholder={placeholder} editLast={editLast} handle={composer} />
        )}
        <Typists timeline={timeline} />
      </div>
    </div>
  );
}

function Typists({ timeline }: { timeline: Timeline }) {
  const { people, blocked } = useChat().session;
  useStore(people);
  const typists = timeline.thread === "none" ? timeline.typists.filter((peer) => !blocked.has(peer)) : [];
  const names = typists.slice(0, 3).map((peer) => <bdi>{people.nameOf(peer)}</bdi>);
  const sentence = [
    null,
    <>{names[0]} is typing…</>,
    <>
      {names[0]} and {names[1]} are typing…
    </>,
    "Several people are typing…",
  ][names.length];
  return <p class="typing">{sentence}</p>;
}
