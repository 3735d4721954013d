import { folded } from "@peerlink/ui/format.ts";
import { isComposing } from "@peerlink/ui/forms.ts";
import { usePicker } from "@peerlink/ui/picker.tsx";
import { useState } from "preact/hooks";
import { useChat } from "../context.ts";
import type { Draft } from "../model/drafts.ts";
import { typedMention } from "../model/mentions.ts";
import type { Room } from "../model/room.ts";
import { usePeopleSearch } from "../ui/people-search.ts";
import { Avatar, Name } from "../ui/person.tsx";

/**
 * Offers the members whose name starts with what follows an at sign.
 * `room` is undefined in a direct conversation, which needs no mentions.
 */
export function useCompletion({
  id,
  room,
  draft,
  caret,
  onComplete,
}: {
  id: string;
  room: Room | undefined;
  draft: Draft;
  caret: number;
  onComplete: (draft: Draft, caret: number) => void;
}) {
  const { session } = useChat();
  const [dismissedAt, setDismissedAt] = useState(-1);
  const found = room ? typedMention(draft.text, caret) : undefined;
  const isPicked = found && draft.picked.some(([name]) => found.prefix.startsWith(`${name} `));
  const typed = found && !isPicked && found.start !== dismissedAt ? found : undefined;
  const search = usePeopleSearch(typed?.prefix, room);
  const prefix = folded(typed?.prefix ?? "");

  const complete = (peer: string) => {
    const name = session.people.nameOf(peer);
    const before = `${draft.text.slice(0, typed?.start)}@${name} `;
    onComplete(
      { ...draft, text: before + draft.text.slice(caret), picked: [...draft.picked, [name, peer]] },
      before.length,
    );
  };
  const options = search.found
    .filter(
      ({ peer, display_name }) =>
        peer !== session.name &&
        (` ${folded(display_name).replace(/[^\p{L}\p{N} ]/gu, "$& ")} ${folded(display_name)}`.includes(` ${prefix}`) ||
          (!display_name && peer.startsWith(prefix))),
    )
    .map(({ peer }) => ({
      key: peer,
      content: (
        <>
          <Avatar peer={peer} size="small" />
          <span class="label">
            <Name peer={peer} />
          </span>
        </>
      ),
      choose: () => complete(peer),
    }));
  const picker = usePicker(id, "People to mention", options);

  /** Returns true if the list has used the key. */
  const onKeyDown = (event: KeyboardEvent) => {
    if (options.length === 0 || isComposing(event) || (event.key !== "Tab" && event.key !== "Escape")) {
      return picker.onKeyDown(event);
    }
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Tab") picker.chooseActive();
    else setDismissedAt(typed?.start ?? -1);
    return true;
  };
  return { ...picker, onKeyDown };
}
