// A mention is "@Display Name" in the text, and the person in the message's `mentions`. "#Title" names a channel.
import { folded } from "@peerlink/ui/format.ts";
import { parseMarkdown, proseOf } from "./markup.ts";

/** A name, and the person or the channel that has it. */
export type Named = [name: string, id: string];

/** Beyond this many signs, the rest of a text names nobody. */
const SIGNS_MAX = 200;
/** Next to these, a sign is part of a mail address, a path or a package's name. */
const GLUED_BEFORE = /[\p{L}\p{N}_/\\=]/u;
const GLUED_AFTER = /^(?:[\p{L}\p{N}_]|[/@][\p{L}\p{N}])/u;
/** These scripts have no spaces, so a name can stand right beside their letters. */
const UNSPACED = /^[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Thai}]/u;

/** Returns the name that is being typed after a sign and before the caret. It may have spaces, because names do. */
export function typedMention(text: string, caret: number, sign = "@") {
  const pattern = new RegExp(`${sign}((?:[^\\s${sign}][^\\n${sign}]{0,40})?)$`, "u");
  const found = pattern.exec(text.slice(Math.max(0, caret - 44), caret));
  if (!found) return undefined;
  const start = caret - found[1].length - 1;
  return isGlued(text, start) ? undefined : { start, prefix: found[1] };
}

/** Whether a name is worth offering for what has been typed. */
export function hasWordStarting(name: string, typed: string) {
  const forms = [folded(name), folded(name).replace(/[^\p{L}\p{N} ]/gu, "$& ")];
  return forms.some((form) => ` ${form}`.includes(` ${folded(typed)}`));
}

function isGlued(text: string, sign: number) {
  const before = text[sign - 1] ?? "";
  const followsName = before === "/" && /(?:^|\s)[@#][^@#\n/]+\/$/.test(text.slice(Math.max(0, sign - 80), sign));
  return GLUED_BEFORE.test(before) && !UNSPACED.test(before) && !followsName;
}

/** Returns the offsets of the signs that can start a name. */
export function signsIn(prose: string, sign = "@") {
  const offsets = Array.from(prose.matchAll(new RegExp(`${sign}(?=\\S)`, "g")), ({ index }) => index);
  return offsets.slice(0, SIGNS_MAX).filter((offset) => !isGlued(prose, offset));
}

/**
 * Finds the names in prose. At each sign, the longest name that fits wins, so "@Ann Lee" does not mention Ann.
 * Accents matter only if they tell two names apart.
 * @param candidates of equal names, the first wins
 */
export function findMentions(prose: string, candidates: Named[], sign = "@") {
  const found: { start: number; end: number; peer: string }[] = [];
  if (candidates.length === 0 || !prose.includes(sign)) return found;
  const longestFirst = candidates.filter(([name]) => name).sort(([one], [other]) => other.length - one.length);
  for (const start of signsIn(prose, sign)) {
    if (start < (found.at(-1)?.end ?? 0)) continue;
    const typedAs = (name: string) => prose.slice(start + 1, start + 1 + name.length);
    const fitting = longestFirst.filter(([name]) => {
      const after = prose.slice(start + 1 + name.length, start + 3 + name.length);
      return isSimilar(typedAs(name), name) && (!GLUED_AFTER.test(after) || UNSPACED.test(after));
    });
    const longest = fitting.filter(([name]) => name.length === fitting[0][0].length);
    const exact = longest.find(([name]) => isSameName(typedAs(name), name));
    const isClear = longest.every(([name]) => isSameName(name, longest[0][0]));
    const match = exact ?? (isClear ? longest[0] : undefined);
    if (match) found.push({ start, end: start + 1 + match[0].length, peer: match[1] });
  }
  return found;
}

/** Text that is copied from a web page often has non-breaking spaces, and a phone curls apostrophes. */
export const comparable = (name: string) => name.toLowerCase().replaceAll("\u00a0", " ").replaceAll("’", "'");

const isSameName = (one: string, other: string) => comparable(one) === comparable(other);
const isSimilar = (one: string, other: string) => folded(comparable(one)) === folded(comparable(other));

/**
 * Returns the people whom a text mentions outside its code and its links.
 * @param picked the people that the author chose from the list; several can have one name
 * @param known those that a name typed by hand can mean
 */
export function mentionsIn(text: string, picked: Named[], known: Named[]) {
  const unused = [...picked];
  const peers = proseOf(parseMarkdown(text)).flatMap((prose) =>
    findMentions(prose, [...picked, ...known]).map(({ start, end, peer }) => {
      // A later choice of a name may have replaced an earlier one.
      const index = unused.findLastIndex(([name]) => isSameName(name, prose.slice(start + 1, end)));
      return index < 0 ? peer : unused.splice(index, 1)[0][1];
    }),
  );
  return [...new Set(peers)];
}

/**
 * Returns the names under which a text mentions people who have changed their names since. It guesses only if each such
 * person has one at sign left over, and does not tell several of them apart.
 */
export function formerNames(text: string, current: Named[]): Named[] {
  const found = proseOf(parseMarkdown(text)).map((prose) => ({ prose, mentions: findMentions(prose, current) }));
  const shown = new Set(found.flatMap(({ mentions }) => mentions.map(({ peer }) => peer)));
  const missing = [...new Set(current.map(([, peer]) => peer))].filter((peer) => !shown.has(peer));
  const names = found.flatMap(({ prose, mentions }) =>
    signsIn(prose)
      .filter((sign) => !mentions.some(({ start }) => start === sign))
      .flatMap((sign) => /^\p{L}[\p{L}\p{M}]*(?: \p{Lu}[\p{L}\p{M}]+)?/u.exec(prose.slice(sign + 1, sign + 80)) ?? []),
  );
  return names.length === missing.length ? names.map((name) => [name, missing.length === 1 ? missing[0] : ""]) : [];
}
