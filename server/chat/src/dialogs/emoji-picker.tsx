import { Modal, moveFocus } from "@peerlink/ui/dialog.tsx";
import { Saved } from "@peerlink/ui/saved.ts";
import { useState } from "preact/hooks";

const COLUMNS = 8;
const EMOJI =
  `👍 ❤️ 😂 🎉 🙏 👀 ✅ 🔥 😀 😊 😉 😍 🥳 😎 🤩 🤗 😅 🙂 🙃 🤔 🤨 😴 🤯 😮 😢 😭 😡 😬 🙈 😱 🤷 🤦 👋 👏 🙌 💪 🤝 👌 🤞 👎
  💯 ✨ ⭐ 🚀 💡 📌 ⚠️ ❌ ➕ ❓ ❗ 💬 ☕ 🍕 🎂 🍻 🌱 ☀️ 🌧️ 🐛 🐱 🐶 🏆 🎵`.split(/\s+/);
const recent = new Saved<string[]>("localStorage", "chat.emoji", []);

export function EmojiPicker({
  anchor,
  onPick,
  onClose,
}: {
  anchor: DOMRect;
  onPick: (emoji: string) => void;
  onClose: () => void;
}) {
  const [shown] = useState(() => [...new Set([...recent.value, ...EMOJI])].slice(0, EMOJI.length));
  const pick = (emoji: string) => {
    recent.value = [...new Set([emoji, ...recent.value])].slice(0, COLUMNS);
    onClose();
    // The dialog must have returned the focus before the composer takes it.
    setTimeout(() => setTimeout(() => onPick(emoji)));
  };
  const onInput = (event: Event) => {
    const typed = [...new Intl.Segmenter().segment((event.target as HTMLInputElement).value)].map(
      ({ segment }) => segment,
    );
    const emoji = typed.find((character) => /\p{Extended_Pictographic}|\p{Regional_Indicator}/u.test(character));
    if (emoji) pick(emoji);
  };
  return (
    <Modal label="Choose an emoji" kind="popover" anchor={anchor} onClose={onClose}>
      <div class="emoji" onKeyDown={moveFocus(COLUMNS)}>
        {shown.map((emoji, index) => (
          <button type="button" tabindex={index === 0 ? 0 : -1} onClick={() => pick(emoji)}>
            {emoji}
          </button>
        ))}
      </div>
      <input
        class="other-emoji"
        aria-label="Another emoji"
        placeholder="Or paste any other emoji"
        autocomplete="off"
        onInput={onInput}
      />
    </Modal>
  );
}
