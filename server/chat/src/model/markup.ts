// Divides a text into blocks. The grammar is Markdown as people type it in a chat: a line means what it looks like, and
// a code block starts and ends anywhere. CommonMark would remove characters from paths, formulas and code.
import { CODE, markdownSpans, plainSpans, type Span } from "./spans.ts";

export type Block =
  | { type: "paragraph" | "heading"; parts: Span[] }
  | { type: "pre"; text: string }
  | { type: "rule" }
  | { type: "quotation"; parts: Block[] }
  | { type: "list"; parts: Item[] }
  | { type: "table"; alignments: string[]; parts: Row[] };

export type Item = { type: "item"; marker: string; parts: Block[] };
export type Row = { type: "row"; parts: { type: "cell"; parts: Span[] }[] };
export type Part = Span | Block | Item | Row | Row["parts"][number];

/** These bound the time for a message's layout. A text beyond one of them is plain. */
export const CHARACTERS_MAX = 12_000;
const LINES_MAX = 1_000;
const CELLS_MAX = 2_000;
/** Beyond these, the rest of a text is a paragraph. */
const BLOCKS_MAX = 1_000;
const DEPTH_MAX = 8;

const QUOTATION = /^> +\S.*(?:\n>(?: .*)?$)*/my;
/** "# of guests" is a number. */
const HEADING = /^#{1,6} +(?!of )(\S.*)/my;
const RULE = /^-{3,} *$/my;
const ITEM = /^( {0,3})([-+*]|\d{1,9}[.)]) +(\S.*(?:\n+\1(?: {2}|\t).*)*)/my;
const INDENTED = /^(?: {4}|\t).*(?:\n+(?: {4}|\t).*)*/my;
const TABLE = /^(.*\|.*)\n([-:| ]*\|[-:| ]*)$((?:\n.*\|.*)*)/my;
const CELL = new RegExp(`(?:${CODE.source}|\\\\\\||[^|])*(?:\\||$)`, "guy");
const CODE_OR_FENCE = new RegExp(`${CODE.source}|(?<fence>\`{3,})`, "gu");
/** Any other first line of a code block is code. */
const LANGUAGE =
  /^(?:bash|c|c\+\+|console|cpp|cs|csharp|css|csv|diff|dockerfile|go|hocon|html|http|ini|java|javascript|js|json|jsx|kotlin|lua|markdown|md|perl|php|plaintext|powershell|py|python|ruby|rust|scala|sh|shell|sql|swift|text|toml|ts|tsx|txt|typescript|xml|yaml|yml|zsh)\n(?=\s*\S)/i;

/** A block, and the offset after it. */
type Found = { block: Block; end: number } | undefined;

export function parseMarkdown(text: string) {
  const isLarge =
    text.length > CHARACTERS_MAX || text.split("\n").length > LINES_MAX || text.split("|").length > CELLS_MAX;
  return isLarge ? parsePlain(text) : blocksOf(text.replace(/\r\n?/g, "\n"), 0);
}

/** Finds only the links and the code, for a text that is not Markdown. */
export const parsePlain = (text: string) => blocksOf(text, "plain");

/** Returns what the parts show, on one line. */
export function textOf(parts: Part[]): string {
  const texts = parts.map((part) => {
    if (typeof part === "string") return part;
    if (part.type === "rule") return " --- ";
    if (part.type === "code") return part.text;
    if (part.type === "pre") return ` ${part.text} `;
    const inner = textOf(part.parts);
    if (part.type === "del") return `~${inner}~`;
    if (part.type === "item") return ` ${part.marker} ${inner} `;
    return ["strong", "em", "link"].includes(part.type) ? inner : ` ${inner} `;
  });
  return texts.join("");
}

/** Returns the pieces of text outside code and links. */
export function proseOf(parts: Part[]): string[] {
  return parts.flatMap((part) => {
    if (typeof part === "string") return [part];
    return "parts" in part && part.type !== "link" ? proseOf(part.parts) : [];
  });
}

/** Whether the character at this offset of a Markdown text is outside code and links. */
export function isProseAt(text: string, offset: number) {
  const marker = "\uffff";
  const marked = text.slice(0, offset + 1) + marker + text.slice(offset + 1);
  return proseOf(parseMarkdown(marked)).some((prose) => prose.includes(marker));
}

function blocksOf(text: string, depth: number | "plain") {
  const blocks: Block[] = [];
  let paragraphStart = 0;
  const endParagraph = (end: number) => {
    const typed = text
      .slice(paragraphStart, end)
      .replace(/^\s*\n/, "")
      .trimEnd();
    if (!typed) return;
    const paragraphs = depth === "plain" ? [plainSpans(typed)] : typed.split(/\n\s*\n/).map(markdownSpans);
    for (const parts of paragraphs) blocks.push({ type: "paragraph", parts });
  };
  const add = (start: number, { block, end }: NonNullable<Found>) => {
    endParagraph(start);
    const last = blocks.at(-1);
    if (block.type === "list" && last?.type === "list") last.parts.push(...block.parts);
    else blocks.push(block);
    paragraphStart = end + (text[end] === " " ? 1 : 0);
    return paragraphStart;
  };

  for (let at = 0; at < text.length && blocks.length < BLOCKS_MAX;) {
    const line = text.slice(at, (text.indexOf("\n", at) + 1 || text.length + 1) - 1);
    const isMarkdown = depth !== "plain" && depth < DEPTH_MAX;
    const fence = line.includes("```") ? fenceIn(text, at, line, isMarkdown) : undefined;
    const marked = isMarkdown ? markedBlock(text, at, depth + 1) : undefined;
    // A code block may go on beyond the item in which it starts. In a quotation, it ends with the quotation.
    if (marked && (!fence || fence.end <= marked.end || marked.block.type === "quotation")) at = add(at, marked);
    else if (fence) at = add(fence.start, fence);
    else at += line.length + 1;
  }
  endParagraph(text.length);
  return blocks;
}

function matchAt(pattern: RegExp, text: string, at: number) {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

/** Reads the block that a line starts with its first characters. */
function markedBlock(text: string, at: number, depth: number): Found {
  const read = (pattern: RegExp, create: (...groups: string[]) => Block | undefined) => {
    const found = matchAt(pattern, text, at);
    const block = found && create(...found);
    return block ? { block, end: at + found[0].length } : undefined;
  };
  const followsEmptyLine = at === 0 || text.startsWith("\n\n", at - 2);
  return (
    read(QUOTATION, (lines) => ({ type: "quotation", parts: blocksOf(lines.replace(/^> ?/gm, ""), depth) })) ??
    read(HEADING, (_, title) => ({ type: "heading", parts: markdownSpans(title) })) ??
    read(RULE, () => ({ type: "rule" })) ??
    read(ITEM, (_, indent, marker, content) => ({ type: "list", parts: [itemOf(indent, marker, content, depth)] })) ??
    read(TABLE, (_, header, dashes, rows) => tableOf(header, dashes, rows)) ??
    read(INDENTED, (lines) =>
      followsEmptyLine && lines.trim() && !lines.includes("```")
        ? { type: "pre", text: lines.replace(/^(?: {4}|\t)/gm, "") }
        : undefined,
    )
  );
}

function itemOf(indent: string, marker: string, content: string, depth: number): Item {
  const indentation = new RegExp(`\n(?:\t| {1,${indent.length + marker.length + 1}})`, "g");
  const text = content
    .replace(indentation, "\n")
    .replace(/^\[ \] /, "☐ ")
    .replace(/^\[x\] /i, "☑ ");
  return { type: "item", marker, parts: blocksOf(text, depth) };
}

function tableOf(header: string, dashes: string, rows: string): Block | undefined {
  const columns = cellsOf(dashes);
  if (columns.length !== cellsOf(header).length || !columns.every((column) => /^:?-+:?$/.test(column))) {
    return undefined;
  }
  const alignmentOf = (column: string) => (column.startsWith(":") ? "center" : "end");
  const rowOf = (line: string): Row => ({
    type: "row",
    parts: cellsOf(line).map((cell) => ({ type: "cell", parts: markdownSpans(cell) })),
  });
  return {
    type: "table",
    alignments: columns.map((column) => (column.endsWith(":") ? alignmentOf(column) : "start")),
    parts: (header + rows).split("\n").map(rowOf),
  };
}

function cellsOf(line: string) {
  const cells = line.trim().replace(/^\|/, "").match(CELL) ?? [];
  return cells.filter(Boolean).map((cell) =>
    cell
      .replace(/(?<!\\)\|$/, "")
      .replaceAll("\\|", "|")
      .trim(),
  );
}

/**
 * Reads the code block that starts in a line. In Markdown, one that starts a line needs no end, because a program may
 * still be writing it.
 */
function fenceIn(text: string, at: number, line: string, isMarkdown: boolean) {
  const opening = [...line.matchAll(CODE_OR_FENCE)].find(({ groups }) => groups?.fence);
  if (!opening) return undefined;
  const [ticks] = opening;
  const start = at + opening.index;
  const from = start + ticks.length;
  const closing = text.indexOf(ticks, from);
  const startsLine = text.slice(text.lastIndexOf("\n", start) + 1, start).trim() === "";
  if (closing < 0 && !(isMarkdown && startsLine)) return undefined;
  const typed = closing < 0 ? text.slice(from) : text.slice(from, closing);
  if (!typed.trim()) return undefined;
  const namesLanguage = isMarkdown && (closing < 0 || /\n *$/.test(typed));
  const code = (namesLanguage ? typed.replace(LANGUAGE, "") : typed).replace(/^ *\n|\n *$/g, "");
  const block: Block = { type: "pre", text: code };
  return { block, start, end: closing < 0 ? text.length : closing + ticks.length };
}
