// Finds the code, the links and the emphasis in a paragraph. A sign that is not clearly markup stays text.

/** A string is prose, which can mention people and name channels. */
export type Span =
  | string
  | { type: "code"; text: string }
  | { type: "link"; address: string; parts: Span[] }
  | { type: "strong" | "em" | "del"; parts: Span[] };

/** An emphasis that has begun. `at` is the index of its mark among the spans, and `end` the offset after it. */
interface Opening {
  mark: string;
  at: number;
  end: number;
}

/** Beyond this many spans, the rest of a paragraph is prose. */
const SPANS_MAX = 1_000;
/** How far the rules for emphasis look around a mark. */
const CONTEXT = 12;

const oneOf = (...patterns: RegExp[]) => new RegExp(patterns.map(({ source }) => source).join("|"), "gmu");

/** Some keyboards make a backtick the easiest apostrophe, so one that follows a Latin letter starts nothing. */
export const CODE = /(?<![`\\\p{Script=Latin}])(?<ticks>``?)(?!`)(?<code>.+?)(?<!`)\k<ticks>(?!`)/u;
const WEB_ADDRESS = /(?<web>\b(?:https?:\/\/|mailto:|(?<![./@-])www\.)[^\s<>"`]{1,2000})/u;
const MAIL_ADDRESS = /(?<![\p{L}\w.+@/-])(?<mail>[a-zA-Z\d][\w.+-]{0,63}@(?:[a-zA-Z\d-]{1,63}\.){1,8}[a-zA-Z]{2,})/u;
const LINK =
  /(?:(?<!\S)!)?\[(?<label>(?:\\.|[^[\]\\\n]|\[[^[\]\n]{0,100}\]){0,500})\]\((?<target><[^\s<>]{1,2000}>|(?:[^\s()]|\([^\s()]{0,200}\)){1,2000})\)/u;
const ESCAPED_EMPHASIS = /(?<!\S)(?<escapes>(?:\\[*_~`]){1,3})(?<escaped>[^\s\\][^\n\\]{0,500})\k<escapes>/u;
const ESCAPED_MARKER = /^(?<marker>\\(?:[-+*>]|#{1,6})|\d{1,9}\\[.)])(?= )/u;
const MARKS = /(?<marks>\*+|_+|~+)/u;

const PLAIN = oneOf(CODE, WEB_ADDRESS);
const MARKDOWN = oneOf(CODE, LINK, WEB_ADDRESS, MAIL_ADDRESS, ESCAPED_EMPHASIS, ESCAPED_MARKER, MARKS);
const LABEL = oneOf(CODE, /\\(?<sign>[[\]*_`<])/u, MARKS);

const WORD_START = /(?:^|[\s–—\p{Extended_Pictographic}])[\p{Ps}\p{Pi}\p{Pf}¿¡]*[*_~]*$/u;
const WORD_END = /^[*_~]*(?:[\p{Pe}\p{Pi}\p{Pf}.,;:!?…"']*[*_~]*(?:\s|$)|[–—\p{Extended_Pictographic}]|['’]s\b)/u;
/** These scripts put no space around a word, so two stars work anywhere in them. */
const UNSPACED = /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}\uff01-\uff1f]/u;

/** Two underscores are missing, because they belong to names such as `__init__`. */
const STYLES: Record<string, ("strong" | "em" | "del")[] | undefined> = {
  "*": ["em"],
  _: ["em"],
  "**": ["strong"],
  "***": ["em", "strong"],
  "~": ["del"],
  "~~": ["del"],
};

export const markdownSpans = (text: string) => new Scanner(text, MARKDOWN).scan();

/** Finds only code and web addresses. */
export const plainSpans = (text: string) => new Scanner(text, PLAIN).scan();

class Scanner {
  readonly #text: string;
  readonly #pattern: RegExp;
  readonly #spans: Span[] = [];
  #openings: Opening[] = [];
  /** The text before this offset is in the spans. */
  #end = 0;

  constructor(text: string, pattern: RegExp) {
    this.#text = text;
    this.#pattern = pattern;
  }

  scan() {
    for (let count = 0; count < SPANS_MAX; count++) {
      this.#pattern.lastIndex = this.#end;
      const found = this.#pattern.exec(this.#text);
      if (!found) break;
      const prose = this.#text.slice(this.#end, found.index);
      if (prose.includes("\n")) this.#openings = [];
      this.#add(prose);
      this.#read(found[0], found.groups ?? {});
    }
    return merged([...this.#spans, this.#text.slice(this.#end)]);
  }

  #add(typed: string, span: Span = typed) {
    this.#spans.push(span);
    this.#end += typed.length;
  }

  #read(typed: string, groups: Record<string, string | undefined>) {
    const { code, label, target, web, mail, escapes, marker, sign, marks } = groups;
    if (code) this.#add(typed, { type: "code", text: code });
    else if (target) this.#readLink(typed, label, target.replace(/^<(.*)>$/, "$1"));
    else if (web) this.#readAddress(withoutPunctuation(web, this.#openings.length > 0));
    else if (mail) this.#add(typed, { type: "link", address: `mailto:${mail}`, parts: [mail] });
    else if (escapes || marker || sign) this.#add(typed, typed.replaceAll("\\", ""));
    else if (marks) this.#readMarks(marks);
  }

  #readLink(typed: string, label: string | undefined, address: string) {
    if (!isLinkable(address)) return this.#add(typed[0]);
    this.#add(typed, { type: "link", address, parts: label?.trim() ? new Scanner(label, LABEL).scan() : [address] });
  }

  #readAddress(typed: string) {
    const address = typed.replace(/^www\./, "https://$&");
    this.#add(typed, isLinkable(address) ? { type: "link", address, parts: [typed] } : typed);
  }

  #readMarks(marks: string) {
    const start = this.#end;
    const end = start + marks.length;
    const before = this.#text.slice(Math.max(0, start - CONTEXT), start);
    const after = this.#text.slice(end, end + CONTEXT);
    const isUnspaced = marks === "**" && UNSPACED.test(before.slice(-1) + after.slice(0, 1));
    // Beside a slash, after a hyphen or before a dot, a star is part of a pattern or an emoticon.
    const canClose = /[^\s\\/*_~-][*_~]*$/.test(before) && (isUnspaced || WORD_END.test(after));
    const canOpen = /^[*_~]*[^\s\\/.,;)*_~]/.test(after) && (isUnspaced || WORD_START.test(before));
    if (canClose && this.#close(marks)) return;
    // A stray mark shows that the same one before it was not meant as emphasis either.
    this.#openings = this.#openings.filter(({ mark }) => mark !== marks);
    if (canOpen && STYLES[marks]) this.#openings.push({ mark: marks, at: this.#spans.length, end });
    this.#add(marks);
  }

  /** Ends the emphasis that has these marks, or the two innermost ones that have them together. */
  #close(marks: string) {
    const same = this.#openings.findLast(({ mark }) => mark === marks);
    const ended = same ? [same] : this.#openings.slice(-2).reverse();
    if (ended.map(({ mark }) => mark).join("") !== marks) return false;
    const content = this.#text.slice(ended[0].end, this.#end);
    if (!/[\p{L}\p{N}\p{Extended_Pictographic}]/u.test(content)) return false;
    for (const { mark, at } of ended) {
      let parts = merged(this.#spans.splice(at).slice(1));
      for (const type of STYLES[mark] ?? []) parts = [{ type, parts }];
      this.#spans.push(...parts);
      this.#openings = this.#openings.filter((opening) => opening.at < at);
    }
    this.#end += marks.length;
    return true;
  }
}

const isLinkable = (address: string) => /^(https?:\/\/|mailto:)/i.test(address) && URL.canParse(address);

/** Joins neighbouring prose, so that a name with a sign in it stays in one piece. */
function merged(spans: Span[]) {
  const result: Span[] = [];
  for (const span of spans) {
    const last = result.at(-1);
    if (typeof span === "string" && typeof last === "string") result[result.length - 1] = last + span;
    else if (span) result.push(span);
  }
  return result;
}

/** Drops the punctuation of the sentence around an address. A bracket stays if the address has opened it. */
function withoutPunctuation(address: string, isEmphasized: boolean) {
  const punctuation = isEmphasized ? ".,;:!?']*_~" : ".,;:!?']*";
  let end = address.length;
  let unopened = address.split(")").length - address.split("(").length;
  while (punctuation.includes(address[end - 1]) || (address[end - 1] === ")" && unopened-- > 0)) end--;
  return address.slice(0, end);
}
