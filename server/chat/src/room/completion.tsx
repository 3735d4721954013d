import { isComposing } from "@peerlink/ui/forms.ts";
import { usePoll, useStore } from "@peerlink/ui/hooks.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { usePicker } from "@peerlink/ui/picker.tsx";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { channelNamesOf } from "../model/channel-names.ts";
import type { Draft } from "../model/drafts.ts";
import { loadEmoji, typedShortcode } from "../model/emoji.ts";
import { isProseAt } from "../model/markup.ts";
import { hasWordStarting, type Named, typedMention } from "../model/mentions.ts";
import type { Room } from "../model/room.ts";
import { hasMentions } from "../model/sending.ts";
import { usePeopleSearch } from "../ui/people-search.ts";
import { Avatar, Name } from "../ui/person.tsx";

const OFFERS_MAX = 8;
const LABELS = { "@": "People to mention", "#": "Channels", ":": "Emoji" };

interface Offer {
  key: string;
  icon: ComponentChildren;
  label: ComponentChildren;
  /** Replaces what was typed. */
  text: string;
  picked?: Named;
}

interface CompletionProps {
  id: string;
  room: Room;
  draft: Draft;
  caret: number;
  onComplete: (draft: Draft, caret: number) => void;
}

/** Offers members after an at sign, channels after a hash sign, and emoji after a colon. */
export function useCompletion({ id, room, draft, caret, onComplete }: CompletionProps) {
  const { host } = useChat();
  const [dismissedAt, setDismissedAt] = useState(-1);
  const person = hasMentions(room) ? typedMention(draft.text, caret) : undefined;
  const isPicked = draft.picked.some(([name]) => person?.prefix.startsWith(`${name} `));
  const begun = [
    isPicked ? undefined : person,
    host.room ? undefined : typedMention(draft.text, caret, "#"),
    typedShortcode(draft.text, caret),
  ];
  const last = begun.flatMap((each) => each ?? []).sort((one, other) => other.start - one.start)[0];
  const isOffered = last && !room.isQueue && last.start !== dismissedAt && isProseAt(draft.text, last.start);
  const sign = isOffered ? (draft.text[last.start] as keyof typeof LABELS) : undefined;
  const prefixAfter = (wanted: string) => (sign === wanted ? last.prefix : undefined);
  const offers = [
    ...usePeople(prefixAfter("@"), room),
    ...useChannels(prefixAfter("#")),
    ...useEmoji(prefixAfter(":")),
  ];
  if (!last && dismissedAt >= 0) setDismissedAt(-1);

  const complete = ({ text, picked }: Offer) => {
    const before = `${draft.text.slice(0, last.start)}${text} `;
    const allPicked = picked ? [...draft.picked, picked] : draft.picked;
    onComplete({ ...draft, text: before + draft.text.slice(caret), picked: allPicked }, before.length);
  };
  const options = offers.slice(0, OFFERS_MAX).map((offer) => ({
    key: offer.key,
    content: (
      <>
        {offer.icon}
        <span class="label">{offer.label}</span>
      </>
    ),
    choose: () => complete(offer),
  }));
  const picker = usePicker(id, LABELS[sign ?? "@"], options);

  /** Returns true if the list has used the key. */
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return false;
    if (options.length === 0 || isComposing(event) || (event.key !== "Tab" && event.key !== "Escape")) {
      return picker.onKeyDown(event);
    }
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Tab") picker.chooseActive();
    else setDismissedAt(last.start);
    return true;
  };
  return { ...picker, onKeyDown };
}

function usePeople(typed: string | undefined, room: Room): Offer[] {
  const { people, name: self } = useChat().session;
  const { found } = usePeopleSearch(typed, hasMentions(room) ? room : undefined);
  return found
    .filter(({ peer, display_name }) => peer !== self && hasWordStarting(display_name || peer, typed ?? ""))
    .map(({ peer }) => ({
      key: peer,
      icon: <Avatar peer={peer} size="small" />,
      label: <Name peer={peer} />,
      text: `@${people.nameOf(peer)}`,
      picked: [people.nameOf(peer), peer],
    }));
}

function useChannels(prefix: string | undefined): Offer[] {
  const { session } = useChat();
  const channels = useStore(prefix === undefined ? undefined : channelNamesOf(session));
  return (channels?.search(prefix ?? "") ?? []).slice(0, OFFERS_MAX).map(([title, name]) => ({
    key: name,
    icon: <Icon name="hash" />,
    label: <bdi>{title}</bdi>,
    text: `#${title}`,
  }));
}

function useEmoji(prefix: string | undefined): Offer[] {
  const { session } = useChat();
  const isNeeded = prefix !== undefined;
  const { data: list } = usePoll(async () => (isNeeded ? loadEmoji(session) : undefined), [isNeeded]);
  const found = prefix && list ? list.searchEmoji(prefix) : [];
  return found.slice(0, OFFERS_MAX).map(({ character, names }) => ({
    key: character,
    icon: <span class="glyph">{character}</span>,
    label: `:${names.find((name) => name.startsWith(prefix ?? "")) ?? names[0]}:`,
    text: character,
  }));
}
