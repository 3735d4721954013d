// Short names such as `:smile:`. The list of emoji is large, so it loads when it is first needed.
import { isProseAt } from "./markup.ts";

export type EmojiList = typeof import("./emoji-list.ts");

/** Times, ratios and addresses have a letter, a digit or a colon before such a name. */
const SHORTCODES = /(?<![\p{L}\p{N}:/\\])(?::[a-z\d_+-]{1,60}:)+(?![\p{L}\p{N}:])/gu;
const REPLACED_MAX = 100;

let list: EmojiList | undefined;

export async function loadEmoji({ connected }: { connected: boolean }) {
  // A browser may not repeat an import that has failed until the page is reloaded.
  if (!list && !connected) throw new Error("offline");
  list ??= await import("./emoji-list.ts");
  return list;
}

const shortcodesIn = (text: string) =>
  [...text.matchAll(SHORTCODES)].slice(0, REPLACED_MAX).filter(({ index }) => isProseAt(text, index));

/** Whether a text needs `loadEmoji` before `withEmoji`. */
export const needsEmoji = (text: string) => !list && shortcodesIn(text).length > 0;

/** Replaces the known names outside code and links. */
export function withEmoji(text: string) {
  const offsets = shortcodesIn(text).map(({ index }) => index);
  const replaced = (names: string) => names.replace(/:([^:]+):/g, (typed, name) => list?.emojiNamed(name) ?? typed);
  return text.replace(SHORTCODES, (names, offset) => (offsets.includes(offset) ? replaced(names) : names));
}

/** Returns the name that is being typed before the caret. Emoticons such as ":D" and ":-)" are none. */
export function typedShortcode(text: string, caret: number) {
  const found = /(?<![\p{L}\p{N}:/\\]):([a-z][a-z\d_-]{1,40}|[+-]1|100)$/u.exec(
    text.slice(Math.max(0, caret - 44), caret),
  );
  return found ? { start: caret - found[0].length, prefix: found[1] } : undefined;
}
