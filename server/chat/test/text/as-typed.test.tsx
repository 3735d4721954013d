// Formatting removes no character except the markup that it applies. SEED selects the random texts.
import assert from "node:assert/strict";
import { test } from "node:test";
import { renderToString } from "preact-render-to-string";
import { excerpt, MARKDOWN } from "../../src/model/messages.ts";
import { renderMarkdown } from "../../src/text/markdown.tsx";
import { randomOf } from "../support/random.ts";

const SEED = Number(process.env.SEED ?? 1);
const ENTITIES: Record<string, string> = { "&lt;": "<", "&quot;": '"', "&amp;": "&" };

const html = (text: string) =>
  renderToString(<>{renderMarkdown(text, (piece) => piece)}</>).replace(
    / (dir|tabindex|title|target|rel)="[^"]*"/g,
    "",
  );

const withoutSpace = (text: string) => text.replace(/\s/g, "");

/** Returns the characters on the screen, including the markers of lists, without white space. */
function shown(text: string) {
  const withMarkers = html(text).replace(/<li style="list-style-type:&quot;(.*?)&quot;;">/g, "$1");
  return withoutSpace(withMarkers.replace(/<[^>]*>/g, "").replace(/&\w+;/g, (entity) => ENTITIES[entity]));
}

/** None of these has markup. */
const LITERALS = String.raw`
5~10 min or 15~20
about ~5 or ~6
三~五天或七~十天
2*3*4
2**8 or 2**16
a * b * c
长*宽*高
\\server\share
C:\Users\ann\_old\.git\*.tmp
HKEY_CLASSES_ROOT\CLSID\{53BE}
^\d+\.\d+\$\(x\)
¯\_(ツ)_/¯
handlers[0](event)
matrix[i][j]
[note](see below)
[draft]: later
__init__.py
__name__ == "__main__"
snake_case_name
_private and __dunder__
def f(*args, **kwargs):
char *a, **b;
(*p)*(*q)
/* comment */
src/**/*.ts
**/test/**
*.tar.* and *.*
find -name "*foo*"
*/5 * * * *
~/a and ~/b
f*ck and sh*t
Price*
>_< and ^_^ and *_*
>= 3
>>> print(1)
<b>bold</b>
List<Map<K, V>>
Ann <ann@example.com>
<https://example.com/a>
&amp; &#65; &copy;
a || b | c
#1 and C#
https://example.com/__main__.py?a=*b*&c=~d~
https://example.com/a_(b)_c
${"it`s Ann`s"}
:-) ;-* <3`
  .trim()
  .split("\n");

/** These have no markup as a whole message. */
const MESSAGES = [
  "tar cf a \\\n  b",
  "Total\n=====",
  "yes\n-",
  "***",
  "*",
  "#",
  ">",
  "```",
  "# of guests: 12",
  "~~~ party ~~~",
  "type ``` to start a block",
  "1. one\n1. one again\n7. seven",
  "1) a\n2) b",
  "007. Bond",
  "- removed\n+ added",
  '[a](https://example.com "a title")',
];

for (const text of [...LITERALS, ...MESSAGES]) {
  test(`${JSON.stringify(text)} is shown as it was typed`, () => {
    assert.equal(shown(text), withoutSpace(text));
    assert.equal(excerpt({ contentType: MARKDOWN, text }), text.replace(/\s+/g, " "));
  });
}

test("a code block starts and ends anywhere in a line", () => {
  const block = (code: string) => `<pre><code>${code}</code></pre>`;

  assert.equal(html("```cd /srv/app\nmake\n```"), block("cd /srv/app\nmake"));
  assert.equal(html("```ls\npwd```"), block("ls\npwd"));
  assert.equal(html("```python\nprint(1)```"), block("python\nprint(1)"));
  assert.equal(html("```python\nprint(1)\n```"), block("print(1)"));
  assert.equal(html("run ```a\n\n# b``` now"), `<p>run</p>${block("a\n\n# b")}<p>now</p>`);
  assert.equal(html("````\n```a```\n````"), block("```a```"));
  assert.equal(excerpt({ contentType: MARKDOWN, text: "```cd /srv/app\nmake```" }), "cd /srv/app make");
});

test("a line after a quotation, a list or a table is not part of it", () => {
  assert.equal(html("> a\nb"), "<blockquote><p>a</p></blockquote><p>b</p>");
  assert.match(html("* a\nb"), /<\/ul><p>b<\/p>$/);
  assert.match(html("a|b\n-|-\n1|2\nc"), /<\/table><\/div><p>c<\/p>$/);
});

test("a table keeps surplus cells, and a heading its last hash sign", () => {
  assert.equal(shown("a|b\n-|-\n1|2|3\n`x|y`|z"), "ab123x|yz");
  assert.equal(shown("## Press #"), "Press#");
});

test("a backslash goes only where it prevents formatting", () => {
  assert.equal(html(String.raw`\*a\* \*\*b c\*\* \_`), String.raw`<p>*a* **b c** \_</p>`);
  assert.equal(html("\\# a\n1\\. b"), "<p># a\n1. b</p>");
  assert.equal(shown(String.raw`[a\_b \[1\].zip](<https://example.com/1>)`), "a_b[1].zip");
});

test("an excerpt tells what is struck out, and that it is cut", () => {
  assert.equal(excerpt({ contentType: MARKDOWN, text: "at ~~5~~ 6" }), "at ~5~ 6");
  assert.equal(excerpt({ contentType: MARKDOWN, text: "🌱".repeat(400) }), `${"🌱".repeat(300)}…`);
});

/** A piece of a message, and what it must show. */
type Sample = [typed: string, shown: string];

const joined = (samples: Sample[], separator: string): Sample => [
  samples.map(([typed]) => typed).join(separator),
  samples.map(([, expected]) => expected).join(""),
];

test(`a chat text loses only the markup that it applies (seed ${SEED})`, () => {
  const { pick, some } = randomOf(SEED);
  const word = () => pick(["see", "the", "plan", "Größe", "мир", "42", "don't", "ok", "🌱", "v2.1"]);
  const words = () => some(3, word).join(" ");
  const name = () =>
    pick(["src", "_build", "__pycache__", ".config", "*", "**", "*.log", "a_b", "[id]", "~tmp", "(1)"]);
  const path = () => pick(["C:\\", "\\\\nas\\", "/srv/", "~/"]) + some(4, name).join(pick(["/", "\\"])) + "/a.txt";
  const formula = () => some(4, () => pick(["x", "2", "a[0]", "f(y)"])).join(pick(["*", "**", "_", "~", " * "]));
  const literal = () => pick([words, path, formula, () => pick(LITERALS)])();
  const code = () => literal().replaceAll("`", "'");
  const around = (before: string, text: string, after = before): Sample => [before + text + after, text];
  const phrase = () =>
    pick([
      () => around("", literal()),
      () => around("", literal()),
      () => around(pick(["*", "**", "***", "_", "~~"]), words()),
      () => around("`", code()),
      () => around("[", words(), "](https://example.com/a_(b))"),
    ])();
  const line = () => joined([around("", word()), ...some(4, phrase)], " ");
  const prefixed = (typed: string, marker: string) => joined([[typed, marker], line()], " ");
  const block = () =>
    pick([
      line,
      line,
      () => prefixed(pick([">", "#", "###"]), ""),
      () =>
        prefixed(
          ...pick<Sample>([
            ["-", "-"],
            ["+", "+"],
            ["3.", "3."],
            ["12)", "12)"],
          ]),
        ),
      () => around("```", `${formula()} ${some(3, code).join("\n")}`, pick(["```", "\n```"])),
      () => around("```js\n", some(3, code).join("\n"), "\n```"),
    ])();

  for (let count = 0; count < 3_000; count++) {
    const [typed, expected] = joined(some(5, block), pick(["\n", "\n\n"]));
    assert.equal(shown(typed), withoutSpace(expected), typed);
  }
});

test(`any mixture of markup keeps its words in order, and gains nothing (seed ${SEED})`, () => {
  const { pick, some } = randomOf(SEED);
  const pieces = [..."*_~`[]()<>|\\#-+!&:", "**", "```", "> ", "- ", "1. ", "|-|", "\n", "\n\n", " ", " ", "    "];
  const letters = (text: string) => text.replace(/[^a-z1]/g, "");

  for (let count = 0; count < 5_000; count++) {
    const typed = some(30, () => pick([pick(pieces), pick(pieces), pick(["ab", "e", "fg"])])).join("");
    const result = shown(typed);
    assert.equal(letters(result), letters(typed), typed);
    let position = 0;
    for (const character of result) {
      position = typed.indexOf(character, position) + 1;
      assert.ok(position > 0, typed);
    }
  }
});
