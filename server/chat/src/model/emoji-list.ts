// Every emoji, with the short names of Slack and GitHub. Import it through `loadEmoji`.
import { folded } from "@peerlink/ui/format.ts";
import compact from "emojibase-data/en/compact.json" with { type: "json" };
import github from "emojibase-data/en/shortcodes/github.json" with { type: "json" };
import slack from "emojibase-data/en/shortcodes/iamcal.json" with { type: "json" };

export interface Emoji {
  character: string;
  label: string;
  /** Unicode's group, such as 4 for food and drink. */
  group: number;
  /** The first one is the usual one. */
  names: string[];
  /** What a search looks at. Each word follows a space. */
  words: string;
  /** Its forms with skin tones. */
  skins: string[];
}

/** Skin tones and hair are parts of other emoji. */
const COMPONENTS = 2;

const spaced = (text: string) =>
  ` ${folded(text)
    .replace(/[\s_:,]+|(?<=\w)-/g, " ")
    .trim()}`;

export const ALL: Emoji[] = compact
  .filter(({ group }) => group !== undefined && group !== COMPONENTS)
  .sort((one, other) => (one.order ?? 0) - (other.order ?? 0))
  .map(({ unicode, hexcode, label, group = 0, tags = [], skins = [] }) => {
    const fromLabel = folded(label).replace(/[^a-z\d]+/g, "_");
    const names = [slack[hexcode] ?? [], github[hexcode] ?? []].flat();
    return {
      character: unicode,
      label,
      group,
      names: names.length > 0 ? names : [fromLabel],
      words: spaced([label, ...names, ...tags].join(" ")),
      skins: skins.map((skin) => skin.unicode),
    };
  });

/** Where two emoji have one name, the one whose usual name it is wins. */
const BY_NAME = new Map([
  ...ALL.flatMap((emoji) => emoji.names.map((name) => [name, emoji] as const)),
  ...ALL.map((emoji) => [emoji.names[0], emoji] as const),
]);
const BY_CHARACTER = new Map(ALL.map((emoji) => [emoji.character, emoji]));

export const emojiNamed = (name: string) => BY_NAME.get(name)?.character;

export const labelOf = (character: string) => BY_CHARACTER.get(character)?.label;

/** Finds the emoji that have a word for each word of the query. The best match comes first. */
export function searchEmoji(query: string) {
  const terms = spaced(query).split(/(?= )/);
  const name = terms.join("").trim().replaceAll(" ", "_");
  const rank = (emoji: Emoji) => {
    if (emoji === BY_NAME.get(name)) return 0;
    if (emoji.names.some((each) => each.startsWith(name))) return 1;
    return terms.every((term) => spaced(emoji.label).includes(term)) ? 2 : 3;
  };
  const found = ALL.filter(({ words }) => terms.every((term) => words.includes(term)));
  return found.sort((one, other) => rank(one) - rank(other));
}

/** @param tone a skin tone's modifier, or nothing for yellow */
export function inTone(character: string, tone: string) {
  const hasOnlyTone = (skin: string) => skin.match(/\p{Emoji_Modifier}/gu)?.every((each) => each === tone);
  return BY_CHARACTER.get(character)?.skins.find(hasOnlyTone) ?? character;
}
