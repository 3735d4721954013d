// Renders text that is not Markdown, such as imported messages: only its links and its code.
import type { ComponentChildren } from "preact";

/** Marks the mentions and the search terms in a piece of text. */
export type Decorate = (text: string) => ComponentChildren;

/** Beyond this many links and pieces of code, the rest of a message is plain. */
const PARTS_MAX = 500;

/** Renders a link to a web or mail address, and any other link as its text. */
export function link(address: string, label: ComponentChildren) {
  const url = /^(https?:\/\/|mailto:)/i.test(address) && URL.canParse(address) ? new URL(address) : undefined;
  return url ? (
    <a href={url.href} title={url.href} target="_blank" rel="noopener noreferrer">
      {label}
    </a>
  ) : (
    label
  );
}

export const codeBlock = (code: string, decorate: Decorate) => (
  <pre tabindex={0} dir="ltr">
    <code>{decorate(code)}</code>
  </pre>
);

export function renderPlain(text: string, decorate: Decorate) {
  const pieces = text.split("```");
  // An unfinished fence is text.
  const end = Math.min(pieces.length - 1 - ((pieces.length - 1) % 2), PARTS_MAX);
  return [...pieces.slice(0, end), pieces.slice(end).join("```")].map((piece, index) => {
    const trimmed = piece.replace(/^\n|\n$/g, "");
    return index % 2 === 1 ? codeBlock(trimmed, decorate) : trimmed && <p dir="auto">{inline(trimmed, decorate)}</p>;
  });
}

function inline(text: string, decorate: Decorate) {
  const nodes = [];
  let end = 0;
  for (const { 0: whole, 1: code, index } of text.matchAll(
    /`([^`\n]{1,1000})`|\b(?:https?:\/\/|mailto:)[^\s<>"`]{1,2000}/g,
  )) {
    const part = code ? whole : withoutPunctuation(whole);
    nodes.push(decorate(text.slice(end, index)), code ? <code>{decorate(code)}</code> : link(part, decorate(part)));
    end = index + part.length;
    if (nodes.length > PARTS_MAX) break;
  }
  return [nodes, decorate(text.slice(end))];
}

/** Drops the punctuation of the sentence around an address. A bracket stays if the address has opened it. */
function withoutPunctuation(address: string) {
  let end = address.length;
  let unopened = address.split(")").length - address.split("(").length;
  while (".,;:!?'*_]".includes(address[end - 1]) || (address[end - 1] === ")" && unopened-- > 0)) end--;
  return address.slice(0, end);
}
