import { clockOrDate, counted } from "@peerlink/ui/format.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Empty, Failure, Loading } from "@peerlink/ui/states.tsx";
import type { MessagePreview, ThreadItem } from "peerlink";
import { useChat } from "../context.ts";
import { excerpt } from "../model/messages.ts";
import { Link } from "../ui/link.tsx";
import { Avatar, Name } from "../ui/person.tsx";
import { Page } from "./page.tsx";

export function ThreadsView() {
  const { session } = useChat();
  const threads = useStore(session.threads);
  useStore(session.people);
  const line = (message: MessagePreview) =>
    session.blocked.has(message.sender) ? (
      <span class="omitted">You blocked this person.</span>
    ) : (
      <>
        <b>
          <Name peer={message.sender} />
        </b>{" "}
        <bdi>{excerpt(message)}</bdi>
      </>
    );
  const card = ({ key, name, thread, root, lastReply, replies, unread }: ThreadItem) => (
    <li key={key}>
      <Link class={unread > 0 ? "card unread" : "card"} to={{ room: name, thread }}>
        <span class="card-place">
          <span class="label">
            <bdi>{session.titleOf(name)}</bdi>
          </span>
          {unread > 0 && <span class="new">{unread} new</span>}
          {lastReply && <time>{clockOrDate(lastReply.sentAt)}</time>}
        </span>
        <span class="card-message">
          {root && <Avatar peer={root.sender} />}
          <span class="content">
            <span class="clamped">
              {root ? line(root) : <span class="omitted">The start of this thread is not available.</span>}
            </span>
            <span class="last-reply">
              <span class="count">{counted(replies, "reply", "replies")}</span>
              {lastReply && <span class="label">{line(lastReply)}</span>}
            </span>
          </span>
        </span>
      </Link>
    </li>
  );
  return (
    <Page icon="chat" title="Threads">
      <ol class="cards">{threads.items.map(card)}</ol>
      {!threads.loaded &&
        (threads.error ? <Failure error={threads.error} retry={() => threads.refresh()} /> : <Loading />)}
      {threads.loaded && threads.items.length === 0 && (
        <Empty icon="chat" title="No threads yet">
          <p>Threads appear here when you start one, reply in one, or are mentioned in one.</p>
        </Empty>
      )}
      {threads.hasMore && (
        <button class="button" onClick={() => threads.loadMore()}>
          Show more
        </button>
      )}
    </Page>
  );
}
