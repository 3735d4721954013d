import { useStore } from "@peerlink/ui/hooks.ts";
import { Memo } from "@peerlink/ui/memo.ts";
import type { TimelineItem } from "peerlink";
import { useMemo, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { channelNamesOf } from "../model/channel-names.ts";
import { CHARACTERS_MAX } from "../model/markup.ts";
import { formerNames } from "../model/mentions.ts";
import { isPicture, isSealed, isText, mediaType } from "../model/messages.ts";
import { linkingChannels } from "../text/channel-links.tsx";
import { codeBlock, renderMarkdown } from "../text/markdown.tsx";
import { decorator } from "../text/marks.tsx";
import { renderPlain } from "../text/plain.tsx";
import { FileCard, Picture } from "./attachments.tsx";

/** A browser's time to break a word into lines grows with the square of its length. */
const WORD_MAX = 2_000;

/** Returns how many characters of a text are shown at first. */
function shownLength(text: string) {
  const long = [...text.slice(0, CHARACTERS_MAX).matchAll(/\S+|\s+/g)].find(([run]) => run.length > WORD_MAX);
  return long ? long.index + WORD_MAX : CHARACTERS_MAX;
}

/** `query` marks the words of a search. */
export function Body({ message, query }: { message: TimelineItem; query?: string }) {
  const note = (text: string) => <p class="omitted">{text}</p>;
  if (!message.pending && message.placeholder) return note("The start of this thread is not available.");
  if (!message.pending && message.retracted) return note("This message was deleted.");
  if (!message.pending && message.withheld) return note("This message was edited after you left.");
  if (isSealed(message.contentType)) return note("This message is encrypted for another app.");
  if (isPicture(message.contentType)) return <Picture message={message} />;
  return isText(message.contentType) ? <Text message={message} query={query} /> : <FileCard message={message} />;
}

function Text({
  message: { text, contentType, mentions = [], inReplyTo },
  query = "",
}: {
  message: TimelineItem;
  query?: string;
}) {
  const { session, host } = useChat();
  const { people, name: self } = session;
  const channels = useStore(!host.room && text.includes("#") ? channelNamesOf(session) : undefined)?.in(text) ?? [];
  useStore(mentions.length > 0 ? people : undefined);
  const [whole, setWhole] = useState(false);
  const names: [string, string][] = mentions.flatMap((peer) => [
    [people.nameOf(peer), peer] as [string, string],
    [peer, peer],
  ]);
  const length = useMemo(() => (text.length > WORD_MAX ? shownLength(text) : text.length), [text]);
  const nodes = () => {
    const shown = whole ? text : text.slice(0, length);
    // A quotation mentions its author without naming anyone.
    const former = names.length > 0 && !inReplyTo ? formerNames(shown, names) : [];
    const decorate = linkingChannels(channels, decorator([...names, ...former], self, query));
    const mark = decorator([], self, query);
    const type = mediaType(contentType);
    if (/json|xml|yaml/.test(type)) return codeBlock(shown, mark);
    return (type === "text/markdown" ? renderMarkdown : renderPlain)(shown, decorate, mark);
  };
  const followOwnLink = (event: MouseEvent) => {
    const href = (event.target as Element).closest("a[target]")?.getAttribute("href");
    const route = href && !event.ctrlKey && !event.metaKey && !event.shiftKey && session.navigation.routeAt(href);
    if (!route) return;
    event.preventDefault();
    session.navigation.go(route);
  };
  const isEmoji =
    text.length <= 16 && /^(?:\p{Extended_Pictographic}|\p{Emoji_Modifier}|\u200d|\ufe0f| )+$/u.test(text);
  return (
    <>
      <Memo
        inputs={[text, contentType, names.join("\n"), channels.join("\n"), query, whole]}
        render={() => (
          <div class={isEmoji ? "text large" : "text"} onClick={followOwnLink}>
            {nodes()}
          </div>
        )}
      />
      {text.length > length && !whole && (
        <button class="text-button" onClick={() => setWhole(true)}>
          Show the rest
        </button>
      )}
    </>
  );
}
