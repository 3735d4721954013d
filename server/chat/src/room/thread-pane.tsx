import { counted } from "@peerlink/ui/format.ts";
import { isComposing } from "@peerlink/ui/forms.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Failure, Loading } from "@peerlink/ui/states.tsx";
import { useContext, useMemo } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Room } from "../model/room.ts";
import { Thread } from "../model/thread.ts";
import { Link } from "../ui/link.tsx";
import { BackToList, CameFrom } from "../views/page.tsx";
import { Conversation, type ConversationProps } from "./conversation.tsx";
import { MessageRow } from "./message.tsx";
import type { Place } from "./message-list.tsx";
import { useOpenTimeline } from "./open-timeline.ts";

export function ThreadPane({ room, root, at }: { room: Room; root: number; at?: number }) {
  const { session, navigation, overlays } = useChat();
  const thread = useStore(useMemo(() => new Thread(session, room, root), [room.conversation]));
  const linked = at && at !== root ? ({ kind: "linked", sequence: at } as const) : undefined;
  const open = useOpenTimeline({ name: room.name, thread: root }, thread, linked);
  const { timeline } = open;
  const cameFrom = useContext(CameFrom);

  const { following } = thread.data ?? {};
  const isComplete = timeline.loaded && !timeline.hasOlder && !timeline.hasNewer;
  const replies = isComplete
    ? timeline.items.filter((item) => item.pending || !item.retracted).length
    : thread.data?.replies;
  const toggle = () => thread.setFollowing(!following).catch(overlays.fail);

  const start: ConversationProps["start"] = (place, editing) => (
    <>
      <Root id={`${room.conversation}/${timeline.root ?? root}`} place={place} editing={editing} />
      {replies !== undefined && (
        <p class="reply-count">
          <span>{replies > 0 ? counted(replies, "reply", "replies") : "No replies yet"}</span>
        </p>
      )}
    </>
  );
  const isReady = (timeline.loaded || timeline.error) && (thread.data || !session.connected);
  const onKeyDown = (event: KeyboardEvent) =>
    event.key === "Escape" && !isComposing(event) && navigation.go({ room: room.name });

  return (
    <section class="thread" aria-label="Thread" onKeyDown={onKeyDown}>
      <div class="bar">
        {cameFrom?.thread === root ? (
          <BackToList />
        ) : (
          <Link class="icon-button narrow-only" to={{ room: room.name }} aria-label="Back to the conversation">
            <Icon name="back" />
          </Link>
        )}
        <div class="two-lines">
          <h2>Thread</h2>
          <span>
            <Link to={{ room: room.name }}>
              <bdi>{room.title}</bdi>
            </Link>
          </span>
        </div>
        {thread.data && (
          <button class="button small quiet" onClick={toggle}>
            <Icon name={following ? "muted" : "bell"} />
            {following ? "Unfollow" : "Follow"}
          </button>
        )}
        <Link
          class="icon-button wide-only"
          to={{ room: room.name }}
          title="Close the thread"
          aria-label="Close the thread"
        >
          <Icon name="close" />
        </Link>
      </div>
      {isReady ? (
        <Conversation open={open} room={room} label="Replies" placeholder="Reply…" start={start} />
      ) : thread.error ? (
        <Failure error={thread.error} retry={thread.reload} />
      ) : (
        <Loading />
      )}
    </section>
  );
}

function Root({ id, place, editing }: { id: string; place: Place; editing: string | undefined }) {
  const { session } = useChat();
  const { message, timeline = place.timeline, isKnown } = useStore(useMemo(() => session.copies.get(id), [id]));
  // A change goes through the timeline that has the message, so that both panes show it at once.
  const rootPlace = useMemo(() => ({ ...place, timeline, isRoot: true }), [place, timeline]);
  if (!message) return isKnown ? <p class="history-start">The start of this thread is not available.</p> : null;
  return (
    <div class="thread-root">
      <MessageRow
        message={message}
        place={rootPlace}
        first
        editing={editing === id}
        blocked={session.blocked.has(message.sender)}
      />
    </div>
  );
}
