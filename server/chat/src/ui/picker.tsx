import { isComposing } from "@peerlink/ui/forms.ts";
import { usePoll, useSettled } from "@peerlink/ui/hooks.ts";
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { isName } from "../model/routes.ts";

export interface Option {
  key: string;
  content: ComponentChildren;
  choose: () => void;
}

const PEOPLE_MAX = 8;
/** A search for a rare name in a large channel can take several pages. */
const PAGES_MAX = 5;

/**
 * The list below an input, whose focus stays in that input.
 * @param id of the list
 */
export function usePicker(id: string, label: string, options: Option[]) {
  const [activeKey, setActiveKey] = useState("");
  const list = useRef<HTMLUListElement>(null);
  const active = Math.max(
    0,
    options.findIndex(({ key }) => key === activeKey),
  );
  useLayoutEffect(() => list.current?.children[active]?.scrollIntoView({ block: "nearest" }), [active]);

  /** Returns true if the list has used the key. */
  const onKeyDown = (event: KeyboardEvent) => {
    const step = ({ ArrowDown: 1, ArrowUp: -1 } as Record<string, number>)[event.key];
    if (options.length === 0 || isComposing(event) || !(step || event.key === "Enter")) return false;
    event.preventDefault();
    if (step) setActiveKey(options[(active + step + options.length) % options.length].key);
    else options[active].choose();
    return true;
  };
  const isOpen = options.length > 0;
  return {
    onKeyDown,
    chooseActive: () => options[active]?.choose(),
    attributes: {
      "aria-autocomplete": "list" as const,
      "aria-controls": isOpen ? id : undefined,
      "aria-activedescendant": isOpen ? `${id}-${active}` : undefined,
    },
    list: isOpen && (
      <ul
        ref={list}
        id={id}
        class="options"
        role="listbox"
        aria-label={label}
        onMouseDown={(event: Event) => event.preventDefault()}
      >
        {options.map(({ key, content, choose }, index) => (
          <li key={key} id={`${id}-${index}`} role="option" aria-selected={index === active} onClick={choose}>
            {content}
          </li>
        ))}
      </ul>
    ),
  };
}

/**
 * Finds people by the start of a word in their name. `current` is false while the result is that of an earlier prefix.
 * @param prefix undefined for no search
 * @param group finds only its members
 */
export function usePeopleSearch(
  prefix: string | undefined,
  group?: string,
  limit = PEOPLE_MAX,
): { found: { peer: string; display_name: string }[]; current: boolean; error?: unknown } {
  const { session, host } = useChat();
  const { http, people, groupChanges } = session;
  const settled = useSettled(prefix, 80);
  const { data, error } = usePoll(async () => {
    const found = [];
    for (let pages = 0, after; settled !== undefined && pages < PAGES_MAX && found.length < limit; pages++) {
      const page = await http.searchPeers({ prefix: settled || undefined, group, after, limit });
      found.push(...page.peers);
      if (!(after = page.cursor)) break;
    }
    for (const { peer, display_name } of found) people.learn(peer, display_name);
    const exact = settled?.toLowerCase() ?? "";
    const shown = [...new Map(found.map((each) => [each.peer, each])).values()]
      .slice(0, limit)
      .sort((one, other) => people.nameOf(one.peer).localeCompare(people.nameOf(other.peer)));
    if (host.extras?.acceptsNames && !group && isName(exact) && !shown.some(({ peer }) => peer === exact))
      shown.push({ peer: exact, display_name: "", description: "", tags: [] });
    return { prefix: settled, found: shown };
  }, [settled, group, groupChanges]);
  return { found: prefix === undefined ? [] : (data?.found ?? []), current: data?.prefix === prefix, error };
}
