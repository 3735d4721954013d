// Renders the parts of a text. It never parses HTML, and loads no image.
import { type ComponentChildren, h } from "preact";
import { type Item, parseMarkdown, type Part, type Row } from "../model/markup.ts";
import type { Decorate } from "./plain.tsx";

/**
 * @param decorate renders prose
 * @param mark renders the text of code and of links, which mentions nobody
 */
export const renderMarkdown = (text: string, decorate: Decorate, mark = decorate) =>
  renderParts(parseMarkdown(text), decorate, mark);

export const codeBlock = (code: string, mark: Decorate) => (
  <pre tabindex={0} dir="ltr">
    <code>{mark(code)}</code>
  </pre>
);

export function renderParts(parts: Part[], decorate: Decorate, mark: Decorate): ComponentChildren {
  const inner = (parent: { parts: Part[] }) => renderParts(parent.parts, decorate, mark);
  return parts.map((part) => {
    if (typeof part === "string") return decorate(part);
    switch (part.type) {
      case "paragraph":
        return <p dir="auto">{inner(part)}</p>;
      case "heading":
        // A message's headings must not enter the page's outline.
        return (
          <p dir="auto" class="heading">
            <strong>{inner(part)}</strong>
          </p>
        );
      case "strong":
      case "em":
      case "del":
        return h(part.type, null, inner(part));
      case "quotation":
        return <blockquote>{inner(part)}</blockquote>;
      case "rule":
        return <hr />;
      case "code":
        return <code>{mark(part.text)}</code>;
      case "pre":
        return codeBlock(part.text, mark);
      case "link":
        return link(new URL(part.address).href, renderParts(part.parts, mark, mark));
      case "list":
        return list(part.parts, inner);
      case "table":
        return table(part.parts, part.alignments, inner);
    }
  });
}

type Inner = (parent: { parts: Part[] }) => ComponentChildren;

const link = (href: string, label: ComponentChildren) => (
  <a href={href} title={href} target="_blank" rel="noopener noreferrer">
    {label}
  </a>
);

/** Only a star becomes a bullet. Numbers, plus and minus can carry meaning, so they stay as they were typed. */
function list(items: Item[], inner: Inner) {
  const style = { "--marker-length": String(Math.max(...items.map(({ marker }) => marker.length))) };
  return h(
    /\d/.test(items[0].marker) ? "ol" : "ul",
    { dir: "auto", style },
    items.map((item) => (
      <li style={{ listStyleType: item.marker === "*" ? "" : `"${item.marker} "` }}>{inner(item)}</li>
    )),
  );
}

function table([header, ...rows]: Row[], alignments: string[], inner: Inner) {
  const row = ({ parts }: Row, tag: "th" | "td") => (
    <tr>{parts.map((cell, index) => h(tag, { style: { textAlign: alignments[index] } }, inner(cell)))}</tr>
  );
  return (
    <div class="table" tabindex={0}>
      <table>
        <thead>{row(header, "th")}</thead>
        <tbody>{rows.map((each) => row(each, "td"))}</tbody>
      </table>
    </div>
  );
}
