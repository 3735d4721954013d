// Hostile and unfinished texts, names, topics and file names. SEED selects the random ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { channel, click, dialog, enter, go, profile, program, urls, user } from "./support.js";

const SEED = Number(process.env.SEED ?? 1);
const MARKDOWN = { contentType: "text/markdown" };
/** For ten messages, or for one view. */
const STEP_MS_MAX = 1_000;
const ATTACK = `<img src=//a.invalid/x onerror=alert(1)><script>alert(2)</script>`;
const PIECES = [
  ...["*", "**", "_", "~~", "`", "```", "```js\n", "[", "]", "(", ")", "![", "](", "<", ">", "> ", "- ", "1. ", "- [ ] ", "# ", "|", "|-|\n", "---", "\n", "\n\n", "    ", "\t", "\\"],
  ...["<!--", "<svg onload=alert(3)>", "<style>*{display:none}</style>", "<iframe src=//a.invalid>", "&lt;", "&#106;avascript:alert(4)", ATTACK, "[a]: javascript:alert(5)\n", "[a]"],
  ...["javascript:alert(6)", "JaVa\tScRiPt:alert(7)", "data:text/html,x", "//a.invalid/y", "https://a.invalid/z.png", "<https://a.invalid>", "www.a.invalid", "a@a.invalid", "blob:x"],
  ...["@", "@Mal ", "\u202e", "\u0000", "\ufeff", "e\u0301\u0301\u0301\u0301\u0301", "👩‍👩‍👧", "word ", "${1}", "__proto__"],
];
const REPEATED = ["*a ", "_a_b", "**a*", "[", "[a](", "![[]()", "[a]", "`", "` ``", "> ", ">\n", "- ", "- a\n  ", "1. ", "<", "<a ", "~~a", "|a", "a\n", " ", "\\", "@", "a@", "http://a.b/(", "\u0301", "&", "a", "#", "=\n"];

function* texts() {
  let state = SEED;
  const below = (bound) => Math.floor(((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647) * bound);
  yield* ["[click](javascript:alert(1))", "![x](https://a.invalid/x.png)", "<javascript:alert(1)>", ATTACK, "x".repeat(200_000)];
  yield `${"|a".repeat(200)}\n${"|-".repeat(200)}\n${"b\n".repeat(900)}`;
  // The shorter ones stay just below the limits at which the app stops to read Markdown.
  for (const piece of REPEATED) for (const length of [950, 11_900]) yield `${piece.repeat(length / piece.length)}!`;
  for (let count = 0; count < 80; count++) yield `${Array.from({ length: 1 + below(60) }, () => PIECES[below(PIECES.length)]).join("")}.`;
}

test(`no script runs, no request leaves and nothing freezes (seed ${SEED})`, async (t) => {
  const [reader, writer] = [await user("Reader"), await user(ATTACK.slice(0, 40))];
  const room = await channel(ATTACK, [reader, writer], { topic: `${ATTACK} javascript:alert(1) https://a.invalid/t` });
  const mal = await program(t, writer);
  const context = await profile(t);
  const foreign = [];
  context.on("request", (request) => urls.some((url) => request.url().replace(/^blob:/, "").startsWith(url)) || foreign.push(request.url()));
  const page = await enter(context, reader);
  await page.getByRole("heading", { name: ATTACK }).waitFor();
  // CPU time does not depend on the machine's other work.
  const devTools = await context.newCDPSession(page);
  await devTools.send("Performance.enable", { timeDomain: "threadTicks" });
  const cpuMs = async () => 1_000 * (await devTools.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value;
  let [spent, most] = [await cpuMs(), 0];
  const assertHarmless = async (what) => {
    const found = await page.locator(".root").evaluate((root) => ({
      elements: [...root.querySelectorAll("script, style, iframe, object, embed, link, form form, img:not([src^='blob:']), [onerror], [onload]")].map((each) => each.outerHTML),
      links: [...root.querySelectorAll("a")].map((link) => link.getAttribute("href")).filter((href) => !/^(#\/|https?:\/\/|mailto:)/.test(href)),
      overflows: [...root.querySelectorAll(".messages, .page-content, .bar")].some((each) => each.scrollWidth > each.clientWidth),
    }));
    assert.deepEqual(found, { elements: [], links: [], overflows: false }, what);
    const stepMs = (await cpuMs()) - spent;
    spent += stepMs;
    most = Math.max(most, stepMs);
    assert.ok(stepMs < STEP_MS_MAX, `${what} took ${Math.round(stepMs)} ms`);
  };

  const all = [...texts()];
  for (let start = 0; start < all.length; start += 5) {
    const batch = all.slice(start, start + 5).flatMap((text) => [mal.send(room, text, { ...MARKDOWN, mentions: [reader] }), mal.send(room, text)]);
    await page.locator(`[data-id="${(await Promise.all(batch)).at(-1).id}"]`).waitFor({ state: "attached" });
    // The list does not scroll past unseen messages by itself.
    await page.locator(".messages").evaluate((list) => list.scrollTo(0, list.scrollHeight));
    await assertHarmless(`texts from ${start}`);
  }
  const svg = new TextEncoder().encode("<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>");
  for (const contentType of ["image/svg+xml", "image/png", "text/html", "application/xhtml+xml"]) {
    await mal.send(room, svg, { contentType, headers: { filename: `../${ATTACK}\u202egnp.exe`, width: "1e9", height: "-1" } });
  }
  const { id } = await mal.send(room, "the end, [safe](https://example.com/a) and **unfinished\n```js\nlet a", MARKDOWN);
  // A query by text or role runs on the page's thread. Over the whole room, it would cost more than the app's own work.
  const last = page.locator(`[data-id="${id}"]`);
  await last.locator("pre", { hasText: "let a" }).waitFor();
  assert.equal(await last.getByRole("link", { name: "safe", exact: true }).getAttribute("href"), "https://example.com/a");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.locator(".file").first().click()]);
  assert.doesNotMatch(saved.suggestedFilename(), /[/\u202e]/);
  await assertHarmless("the files");

  await click(page.locator(".bar"), "2 members");
  await dialog(page).getByRole("button", { name: /img src/ }).click();
  await page.getByRole("dialog", { name: "Profile" }).waitFor();
  await assertHarmless("the profile");
  for (const path of ["~mentions", "~search?q=alert", `~search?q=${encodeURIComponent("( alert* [\\")}`]) {
    await go(page, path);
    await page.locator(".card").first().waitFor();
    await assertHarmless(path);
  }
  t.diagnostic(`the longest step took ${Math.round(most)} ms of CPU time`);
  assert.deepEqual(foreign, []);
});
