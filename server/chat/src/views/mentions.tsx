import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Empty, polled } from "@peerlink/ui/states.tsx";
import type { StoredMessage } from "peerlink";
import { useChat } from "../context.ts";
import { fromStored, type Message, roomOf } from "../model/messages.ts";
import type { ChatSession } from "../model/session.ts";
import { MessageCard, Page } from "./page.tsx";

/** Besides the rooms with unread mentions, the view covers this many recently active ones. */
const RECENT_ROOMS = 20;
const PER_ROOM = 10;
const PER_ROOM_MAX = 100;
const SHOWN_MAX = 200;
const PARALLEL_READS = 4;

export function MentionsView() {
  const { session } = useChat();
  useStore(session.conversations);
  useStore(session.threads);
  const mentions = usePoll(() => load(session), [session.counts().mentions]);
  const isUnread = ({ id, conversation, thread, sequence }: Message) => {
    const counts = thread
      ? session.threads.items.find(({ key }) => key === `${conversation}/${thread}`)
      : session.listed(roomOf(id, session.name));
    return sequence >= (counts?.firstUnread ?? Infinity);
  };
  return (
    <Page icon="at" title="Mentions">
      {polled(mentions, (messages) =>
        messages.length === 0 ? (
          <Empty icon="at" title="No mentions yet">
            <p>When someone mentions you or answers your message, it appears here.</p>
          </Empty>
        ) : (
          <ol class="cards">
            {[...messages.filter(isUnread), ...messages.filter((message) => !isUnread(message))]
              .slice(0, SHOWN_MAX)
              .map((message) => (
                <MessageCard key={message.id} message={message} unread={isUnread(message)} />
              ))}
          </ol>
        ),
      )}
    </Page>
  );
}

async function load({ http, conversations, threads }: ChatSession) {
  const unread: Map<string, number> = new Map(conversations.items.slice(0, RECENT_ROOMS).map(({ name }) => [name, 0]));
  for (const { name, unreadMentions } of [...conversations.items, ...threads.items]) {
    if (unreadMentions > 0) unread.set(name, (unread.get(name) ?? 0) + unreadMentions);
  }
  const rooms = [...unread];
  const found: StoredMessage[] = [];
  const read = async () => {
    for (let room; (room = rooms.shift());) {
      found.push(
        ...(
          await http.history(room[0], {
            mentions: "me",
            limit: Math.min(room[1] + PER_ROOM, PER_ROOM_MAX),
            max_body: 0,
          })
        ).messages,
      );
    }
  };
  await Promise.all(Array.from({ length: PARALLEL_READS }, read));
  return found
    .map(fromStored)
    .filter(({ retracted }) => !retracted)
    .sort((one, other) => other.sentAt.getTime() - one.sentAt.getTime());
}
