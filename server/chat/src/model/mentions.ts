// A mention is "@Display Name" in the text, and the person in the message's `mentions`.

const MENTIONS_MAX = 50;
const WORD = /[\p{L}\p{N}_]/u;

/** Returns the mention that is being typed before the caret. Its prefix may have spaces, because display names do. */
export function typedMention(text: string, caret: number) {
  const found = /(?:^|[\s([])@((?:[^\s@][^\n@]{0,40})?)$/u.exec(text.slice(Math.max(0, caret - 44), caret));
  if (!found) return undefined;
  const start = caret - found[1].length - 1;
  return start > 0 && WORD.test(text[start - 1]) ? undefined : { start, prefix: found[1] };
}

/**
 * Finds the mentions in a text. At each at sign, the longest name that fits wins, so "@Ann Lee" does not mention Ann.
 * @param candidates pairs of a name and the person; of equal names, the first wins
 */
export function findMentions(
  text: string,
  candidates: [string, string][],
): { start: number; end: number; peer: string }[] {
  if (candidates.length === 0 || !text.includes("@")) return [];
  const longestFirst = candidates.filter(([name]) => name).sort(([one], [other]) => other.length - one.length);
  const found = [];
  for (
    let start = text.indexOf("@"), tried = 0;
    start >= 0 && tried < 4 * MENTIONS_MAX;
    start = text.indexOf("@", start + 1), tried++
  ) {
    if (start < (found.at(-1)?.end ?? 0) || WORD.test(text[start - 1] ?? "")) continue;
    const fits = (name: string) =>
      text.slice(start + 1, start + 1 + name.length).toLowerCase() === name.toLowerCase() &&
      !WORD.test(text[start + 1 + name.length] ?? "");
    const match = longestFirst.find(([name]) => fits(name));
    if (match) found.push({ start, end: start + 1 + match[0].length, peer: match[1] });
  }
  return found;
}

/**
 * Returns the people whom a text mentions outside its code.
 * @param picked the people that the author chose from the list; several can have one name
 * @param known those that a name typed by hand can mean
 */
export function mentionsIn(text: string, picked: [string, string][], known: [string, string][]) {
  const prose = text.replace(/(```|~~~)[^]*?(\1|$)|`[^`\n]*`|(?:^|\n\n)(?:(?: {4}|\t).*\n?)+/g, " ");
  const found = findMentions(prose, [...picked, ...known]);
  const namesakes = picked.filter(([name]) => found.some(({ start, end }) => prose.slice(start + 1, end) === name));
  return [...new Set([...found.map(({ peer }) => peer), ...namesakes.map(([, peer]) => peer)])].slice(0, MENTIONS_MAX);
}
