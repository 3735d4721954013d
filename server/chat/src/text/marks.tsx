// Marks the mentions and the search terms in a text.
import { folded } from "@peerlink/ui/format.ts";
import type { ComponentChildren } from "preact";
import { findMentions } from "../model/mentions.ts";
import type { Decorate } from "./plain.tsx";

const MARKS_MAX = 200;
/** These scripts have no spaces, so a term also matches inside a run of their letters. */
const UNSPACED = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Thai}]/u;
/** The routers' search skips these characters, such as the soft hyphen. */
const IGNORABLE = /\p{Default_Ignorable_Code_Point}/gu;

const visible = (text: string) => text.replace(IGNORABLE, "");

/**
 * Returns the function that renders a piece of a message's text.
 * @param mentioned pairs of a name and the person
 * @param query of the search that found the message; empty for none
 */
export function decorator(mentioned: [string, string][], self: string, query: string): Decorate {
  const mark = marker(query);
  return (text) => {
    const found = findMentions(text, mentioned);
    const mentions = found.map(({ start, end, peer }, index) => [
      mark(text.slice(found[index - 1]?.end ?? 0, start)),
      <bdi class={peer === self ? "mention me" : "mention"}>{mark(text.slice(start, end))}</bdi>,
    ]);
    return found.length === 0 ? mark(text) : [mentions, mark(text.slice(found[found.length - 1].end))];
  };
}

function marker(query: string): (text: string) => ComponentChildren {
  const terms = visible(query).match(/[\p{L}\p{M}\p{N}]+\*?/gu) ?? [];
  if (terms.length === 0) return (text) => text;
  const unspaced = terms.filter((term) => UNSPACED.test(term)).map((term) => term.replace("*", ""));
  const words = terms.map(folded);
  const isHit = (word: string) =>
    unspaced.includes(visible(word)) ||
    words.some((term) => (term.endsWith("*") ? folded(word).startsWith(term.slice(0, -1)) : folded(word) === term));
  const gap = `${IGNORABLE.source}*`;
  const letter = `(?!${UNSPACED.source}|${IGNORABLE.source})[\\p{L}\\p{M}\\p{N}]`;
  const runs = unspaced.map((term) => [...term].join(gap));
  const pattern = new RegExp([...runs, `${letter}(?:${gap}${letter})*`].join("|"), "gu");
  return (text) => {
    const nodes = [];
    let end = 0;
    for (const { 0: word, index } of text.matchAll(pattern)) {
      if (nodes.length > MARKS_MAX) break;
      if (!isHit(word)) continue;
      nodes.push(text.slice(end, index), <mark>{word}</mark>);
      end = index + word.length;
    }
    return [nodes, text.slice(end)];
  };
}
