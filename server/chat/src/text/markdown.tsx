// Renders Markdown from the lexer's tokens. It never parses HTML, and loads no image.
import { Lexer, type MarkedToken, type Token, type Tokens } from "marked";
import { type ComponentChildren, h } from "preact";
import { codeBlock, type Decorate, link, renderPlain } from "./plain.tsx";

/**
 * The lexer can scan a paragraph again for each of its markers. This bounds their product, in all paragraphs together.
 */
const WORK_MAX = 1_000_000;
const CELLS_MAX = 2_000;
const LINES_MAX = 1_000;
const DEPTH_MAX = 12;

/** Falls back to plain text if the lexer could take long, or fails. */
export function renderMarkdown(text: string, decorate: Decorate) {
  try {
    if (!isCostly(text)) return nodesOf(Lexer.lex(text, { gfm: true, breaks: true }), decorate, 0);
  } catch {
    // Deep nesting exhausts the stack.
  }
  return renderPlain(text, decorate);
}

function isCostly(text: string) {
  const lines = text.split("\n");
  const count = (part: string, pattern: RegExp) => part.match(pattern)?.length ?? 0;
  const work = text
    .split("\n\n")
    .reduce(
      (sum, part) => sum + part.length * count(part, /[*_~[\]()<>`\\&@]|^[ \t]*[-+\d]|[-+.] (?=[-+\d])|[ \t]{8}/gm),
      0,
    );
  const longestWord = text.split(/\s+/).reduce((longest, word) => Math.max(longest, word.length), 0);
  const columns = lines.reduce((most, line) => Math.max(most, count(line, /\|/g)), 0);
  return work > WORK_MAX || longestWord > 2_000 || lines.length > LINES_MAX || columns * lines.length > CELLS_MAX;
}

function nodesOf(tokens: Token[] | undefined = [], decorate: Decorate, depth: number): ComponentChildren {
  const inner = (parent: { tokens?: Token[] }) => nodesOf(parent.tokens, decorate, depth + 1);
  const row = (cells: Tokens.TableCell[]) => (
    <tr>
      {cells.map((cell) => h(cell.header ? "th" : "td", { style: { textAlign: cell.align ?? "start" } }, inner(cell)))}
    </tr>
  );
  return (tokens as MarkedToken[]).map((token) => {
    if (depth > DEPTH_MAX) return decorate(token.raw);
    switch (token.type) {
      case "space":
        return null;
      case "paragraph":
        return <p dir="auto">{inner(token)}</p>;
      case "heading":
        // A message's headings must not enter the page's outline.
        return (
          <p dir="auto" class="heading">
            <strong>{inner(token)}</strong>
          </p>
        );
      case "text":
        return token.tokens ? inner(token) : decorate(token.text);
      case "escape":
        return token.text;
      case "strong":
      case "em":
      case "del":
      case "blockquote":
        return h(token.type, null, inner(token));
      case "br":
      case "hr":
        return h(token.type, null);
      case "codespan":
        return <code>{decorate(token.text)}</code>;
      case "code":
        return codeBlock(token.text, decorate);
      case "link":
        return link(token.href, token.text ? inner(token) : token.href);
      case "image":
        return link(token.href, token.text || token.href);
      case "list": {
        const items = token.items.map((item) => <li>{inner(item)}</li>);
        return token.ordered ? (
          <ol dir="auto" start={token.start || undefined}>
            {items}
          </ol>
        ) : (
          <ul dir="auto">{items}</ul>
        );
      }
      case "checkbox":
        return token.checked ? "☑ " : "☐ ";
      case "table":
        return (
          <div class="table" tabindex={0}>
            <table>
              <thead>{row(token.header)}</thead>
              <tbody>{token.rows.map(row)}</tbody>
            </table>
          </div>
        );
      case "def":
      case "html":
        return token.type === "def" || token.block ? (
          <p dir="auto">{decorate(token.raw.trimEnd())}</p>
        ) : (
          decorate(token.raw)
        );
      default:
        return decorate(token.raw);
    }
  });
}
