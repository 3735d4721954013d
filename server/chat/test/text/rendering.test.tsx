import assert from "node:assert/strict";
import { test } from "node:test";
import type { ComponentChildren } from "preact";
import { renderToString } from "preact-render-to-string";
import { renderMarkdown } from "../../src/text/markdown.tsx";
import { decorator } from "../../src/text/marks.tsx";
import { renderPlain } from "../../src/text/plain.tsx";

const asIs = (text: string) => text;
/** Leaves out the attributes that every element of a kind has. */
const html = (nodes: ComponentChildren) =>
  renderToString(<>{nodes}</>).replace(/ (dir|style|tabindex|title|target|rel)="[^"]*"/g, "");
const markdown = (text: string) => html(renderMarkdown(text, asIs));
const plain = (text: string) => html(renderPlain(text, asIs));

test("Markdown gets emphasis, code, lists and quotations", () => {
  assert.equal(
    markdown("**a** _b_ ~~c~~ `d`\ne"),
    "<p><strong>a</strong> <em>b</em> <del>c</del> <code>d</code>\ne</p>",
  );
  assert.equal(markdown("3. a\n4. b"), "<ol><li><p>a</p></li><li><p>b</p></li></ol>");
  assert.equal(markdown("> a"), "<blockquote><p>a</p></blockquote>");
  assert.equal(markdown("```js\n**a** /* b */\n```"), "<pre><code>**a** /* b */</code></pre>");
});

test("emphasis nests, and stands beside punctuation, emoji and unspaced scripts", () => {
  assert.equal(markdown("***a*** **b *c***"), "<p><strong><em>a</em></strong> <strong>b <em>c</em></strong></p>");
  assert.equal(markdown("(*a*), **b:** **Ann**'s"), "<p>(<em>a</em>), <strong>b:</strong> <strong>Ann</strong>'s</p>");
  assert.equal(markdown("🎉**_a_**🎉"), "<p>🎉<strong><em>a</em></strong>🎉</p>");
  assert.equal(markdown("这是**重点**内容"), "<p>这是<strong>重点</strong>内容</p>");
  assert.equal(markdown("**www.a.org**"), '<p><strong><a href="https://www.a.org/">www.a.org</a></strong></p>');
});

test("an item holds lists, code and a check box, and a quotation holds code", () => {
  assert.equal(
    markdown("1. a\n   - [x] b\n\n   ```sh\n   c\n   ```\n2. d"),
    "<ol><li><p>a</p><ul><li><p>☑ b</p></li></ul><pre><code>c</code></pre></li><li><p>d</p></li></ol>",
  );
  assert.equal(
    markdown("> ```\n> a\n> ```\n> > b"),
    "<blockquote><pre><code>a</code></pre><blockquote><p>b</p></blockquote></blockquote>",
  );
});

test("a table has a header and aligned columns", () => {
  const table = "| a | b |\n|---|--:|\n| | *c* |";

  assert.match(markdown(table), /<thead><tr><th>a<.th><th>b<.th><.tr><.thead><tbody><tr><td><.td><td><em>c<.em><.td>/);
  assert.match(renderToString(<>{renderMarkdown(table, asIs)}</>), /<th style="text-align:end;">b/);
});

test("a heading stays out of the page's outline", () => {
  assert.equal(markdown("# a"), '<p class="heading"><strong>a</strong></p>');
});

test("HTML stays text", () => {
  for (const text of ["<script>alert(1)</script>", "a <img src=x onerror=alert(1)>"]) {
    assert.equal(markdown(text), `<p>${text.replaceAll("<", "&lt;")}</p>`);
    assert.equal(plain(text), `<p>${text.replaceAll("<", "&lt;")}</p>`);
  }
});

test("only web and mail addresses become links, and no image is loaded", () => {
  const others = "[a](javascript:alert(1)) [b](/v1/me) [c](data:text/html,x)";

  assert.equal(markdown(others), `<p>${others}</p>`);
  assert.equal(markdown("![a](https://example.com/a.png)"), '<p><a href="https://example.com/a.png">a</a></p>');
  assert.match(renderToString(<>{renderMarkdown("<mailto:a@example.com>", asIs)}</>), /rel="noopener noreferrer"/);
});

test("a text with too many marks is shown as it was typed", () => {
  const text = "*a ".repeat(3_000) + "**b**";

  assert.equal(markdown(text), `<p>${text}</p>`);
});

test("deep nesting keeps the text", () => {
  const rendered = markdown(`${"> ".repeat(100)}core`);

  assert.match(rendered, /core/);
  assert.ok(rendered.split("<blockquote>").length < 20);
});

test("a plain link leaves out the sentence's punctuation, but keeps its own brackets", () => {
  const link = (address: string) => `<a href="${address}">${address}</a>`;

  assert.equal(plain("(see https://example.com/a)."), `<p>(see ${link("https://example.com/a")}).</p>`);
  assert.equal(plain("https://example.com/a_(b)"), `<p>${link("https://example.com/a_(b)")}</p>`);
});

test("plain text has code, and an unfinished fence is text", () => {
  assert.equal(plain("*a* `b`\n```\nc\n```"), "<p>*a* <code>b</code></p><pre><code>c</code></pre>");
  assert.equal(plain("a ```b"), "<p>a ```b</p>");
});

test("mentions are marked, and those of the reader stand out", () => {
  const decorate = decorator(
    [
      ["Ann", "ann"],
      ["Me", "me"],
    ],
    "me",
    "",
  );

  assert.equal(
    html(decorate("@Ann, @Me, @Bob")),
    '<bdi class="mention">@Ann</bdi>, <bdi class="mention me">@Me</bdi>, @Bob',
  );
});

test("search terms match whole words without case and accents, prefixes, and unspaced scripts", () => {
  const marked = (query: string, text: string) => html(decorator([], "me", query)(text));

  assert.equal(marked("cafe", "Café cafeteria"), "<mark>Café</mark> cafeteria");
  assert.equal(marked("caf*", "a cafeteria"), "a <mark>cafeteria</mark>");
  assert.equal(marked("東京", "明日東京へ"), "明日<mark>東京</mark>へ");
});
