import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Empty, polled } from "@peerlink/ui/states.tsx";
import { useChat } from "../context.ts";
import { isUnreadBy, readMentions } from "../model/mention-list.ts";
import type { Message } from "../model/messages.ts";
import { MessageCard, Page } from "./page.tsx";

const SHOWN_MAX = 200;

export function MentionsView() {
  const { session } = useChat();
  useStore(session.conversations);
  useStore(session.threads);
  useStore(session.seenMentions);
  const mentions = usePoll(() => readMentions(session), [session.counts().mentions, useStore(session).connected]);
  const isUnread = (message: Message) => isUnreadBy(session, message);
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
            <li class="history-start">Older mentions, and those in quiet rooms, are only in their rooms.</li>
          </ol>
        ),
      )}
    </Page>
  );
}
