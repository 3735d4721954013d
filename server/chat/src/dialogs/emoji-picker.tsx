import { Modal, moveFocus } from "@peerlink/ui/dialog.tsx";
import { hasKeyboard, isComposing, valueOf } from "@peerlink/ui/forms.ts";
import { usePoll } from "@peerlink/ui/hooks.ts";
import { Saved } from "@peerlink/ui/saved.ts";
import { useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { loadEmoji } from "../model/emoji.ts";

const COLUMNS = 8;
/** These are there before the whole list has loaded. */
const COMMON =
  `👍 ❤️ 😂 🎉 🙏 👀 ✅ 🔥 😀 😊 😉 😍 🥳 😎 🤩 🤗 😅 🙂 🙃 🤔 🤨 😴 🤯 😮 😢 😭 😡 😬 🙈 😱 🤷 🤦 👋 👏 🙌 💪 🤝 👌 🤞 👎
  💯 ✨ ⭐ 🚀 💡 📌 ⚠️ ❌ ➕ ❓ ❗ 💬 ☕ 🍕 🎂 🍻 🌱 ☀️ 🌧️ 🐛 🐱 🐶 🏆 🎵`.split(/\s+/);
const TABS = [
  { group: undefined, label: "Recent and common", icon: "🕘" },
  { group: 0, label: "Smileys", icon: "😀" },
  { group: 1, label: "People", icon: "🧑" },
  { group: 3, label: "Animals and nature", icon: "🐻" },
  { group: 4, label: "Food and drink", icon: "🍎" },
  { group: 5, label: "Travel and places", icon: "🚲" },
  { group: 6, label: "Activities", icon: "⚽" },
  { group: 7, label: "Objects", icon: "💡" },
  { group: 8, label: "Symbols", icon: "🔣" },
  { group: 9, label: "Flags", icon: "🏁" },
];
const TONES = ["", "🏻", "🏼", "🏽", "🏾", "🏿"];

const recent = new Saved<string[]>("localStorage", "chat.emoji", []);

interface PickerProps {
  anchor: DOMRect;
  onPick: (emoji: string) => void;
  onClose: () => void;
}

export function EmojiPicker({ anchor, onPick, onClose }: PickerProps) {
  const { session } = useChat();
  const savedTone = new Saved("localStorage", `${session.storage.prefix}skin-tone`, "");
  const { data: list, error } = usePoll(() => loadEmoji(session), [session.connected]);
  const [query, setQuery] = useState("");
  const [tab, setTab] = useState(TABS[0]);
  const [tone, setTone] = useState(savedTone.value);
  const grid = useRef<HTMLDivElement>(null);

  const matching = (typed: string) => {
    const toned = (character: string) => list?.inTone(character, tone) ?? character;
    if (!typed.trim() && tab.group === undefined) {
      return [...new Set([...recent.value, ...COMMON.map(toned)])].slice(0, COMMON.length);
    }
    const found = typed.trim() ? list?.searchEmoji(typed) : list?.ALL.filter(({ group }) => group === tab.group);
    return (found ?? []).map(({ character }) => toned(character));
  };
  const shown = matching(query);
  const pick = (emoji: string) => {
    recent.value = [...new Set([emoji, ...recent.value])].slice(0, COLUMNS);
    onClose();
    // The dialog must have returned the focus before the composer takes it.
    setTimeout(() => setTimeout(() => onPick(emoji)));
  };
  const onInput = (event: Event) => {
    const typed = [...new Intl.Segmenter().segment(valueOf(event))].map(({ segment }) => segment);
    const emoji = typed.find((character) => /\p{Extended_Pictographic}|\p{Regional_Indicator}/u.test(character));
    if (emoji) pick(emoji);
    else setQuery(valueOf(event));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isComposing(event) || (event.key !== "Enter" && event.key !== "ArrowDown")) return;
    event.preventDefault();
    const best = matching(valueOf(event)).at(0);
    if (event.key === "ArrowDown") grid.current?.querySelector("button")?.focus();
    else if (best) pick(best);
  };
  const showTab = (chosen: typeof tab) => {
    setTab(chosen);
    setQuery("");
  };
  const waiting = error
    ? "The other emoji could not be loaded. Check your connection, and reload the page."
    : "Loading…";

  return (
    <Modal label="Choose an emoji" kind="popover" anchor={anchor} onClose={onClose}>
      <div class="emoji-search">
        <input
          type="search"
          aria-label="Search for an emoji"
          placeholder="Search"
          autocomplete="off"
          autofocus={hasKeyboard()}
          value={query}
          onInput={onInput}
          onKeyDown={onKeyDown}
        />
        <select
          class="glyph"
          aria-label="Skin tone"
          value={tone}
          onChange={(event: Event) => setTone((savedTone.value = valueOf(event)))}
        >
          {TONES.map((each) => (
            <option value={each}>{`✋${each}`}</option>
          ))}
        </select>
      </div>
      <div class="emoji-tabs" role="tablist" aria-label="Kinds of emoji" onKeyDown={moveFocus(1)}>
        {TABS.map((each) => (
          <button
            type="button"
            role="tab"
            class="glyph"
            title={each.label}
            aria-label={each.label}
            aria-selected={each === tab && !query}
            tabindex={each === tab ? 0 : -1}
            autofocus={each === tab && !hasKeyboard()}
            onClick={() => showTab(each)}
          >
            {each.icon}
          </button>
        ))}
      </div>
      <div ref={grid} key={query || tab.label} class="emoji" role="tabpanel" onKeyDown={moveFocus(COLUMNS)}>
        {shown.map((emoji, index) => (
          <button
            type="button"
            title={list?.labelOf(emoji)}
            tabindex={index === 0 ? 0 : -1}
            onClick={() => pick(emoji)}
          >
            {emoji}
          </button>
        ))}
        {shown.length === 0 && <p role="status">{list ? "No emoji has this name." : waiting}</p>}
      </div>
    </Modal>
  );
}
