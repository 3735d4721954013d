// The assertions bound the page's size, which decides its speed on any machine. The times are reported, not asserted.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  click, composer, conversation, eventually, message, newToken, open, program, say, signIn, startChat, texts, ticks, unread,
} from "./support.js";

const CONVERSATIONS = 1_000;
const MESSAGES = 10_000;
/** The page holds 200 messages of 10 elements each. One more page of 50 would exceed this bound. */
const ELEMENTS_MAX = 2_500;

/** Scrolls to the start or the end in every frame until `selector` matches. Checks the page's size and the order of the messages. */
async function scrollUntil(t, page, scroller, top, selector) {
  const seen = await page.locator(scroller).evaluate(
    async (element, [top, selector]) => {
      const frames = [];
      const sequences = new Set();
      let elements = 0;
      let consecutive = true;
      for (let last = performance.now(), deadline = last + 240_000; last < deadline; last = performance.now()) {
        const shown = [...element.querySelectorAll("[data-id]")].map((each) => Number(each.dataset.id.split("/")[1]));
        consecutive &&= shown.every((sequence, index) => sequence === shown[0] + index);
        shown.forEach((sequence) => sequences.add(sequence));
        elements = Math.max(elements, element.getRootNode().querySelectorAll("*").length);
        if (element.querySelector(selector)) break;
        element.scrollTop = top;
        await new Promise(requestAnimationFrame);
        frames.push(performance.now() - last);
      }
      frames.sort((a, b) => a - b);
      const p95 = Math.round(frames[Math.floor(frames.length * 0.95)]);
      return { found: element.querySelector(selector) !== null, consecutive, elements, messages: sequences.size, p95 };
    },
    [top, selector],
  );
  t.diagnostic(`${scroller}: at most ${seen.elements} elements, 95th percentile of frame times ${seen.p95} ms`);
  assert.ok(seen.found && seen.consecutive && seen.elements < ELEMENTS_MAX, JSON.stringify(seen));
  return seen;
}

test("a list of 1,000 conversations renders only the most recent ones", async (t) => {
  const token = await newToken("popular");
  const popular = await program(t, "popular", token);
  for (let first = 0; first < CONVERSATIONS; first += 20) {
    const names = Array.from({ length: 20 }, (_, index) => `fan-${first + index}`);
    await Promise.all(names.map(newToken));
    await Promise.all(names.map((name) => popular.send(name, `hello ${name}`)));
  }
  const page = await open(t);
  await signIn(page, token);
  const rows = page.getByRole("list", { name: "Direct messages" }).getByRole("link");
  await composer(page).waitFor();
  assert.ok((await rows.count()) < 40);

  await startChat(page, "fan-0");
  await message(page, "hello fan-0").waitFor();
  await say(page, "again");

  await eventually(() => rows.first().getAttribute("href"), "#/chat/fan-0~popular");
  assert.ok((await rows.count()) < 40);
});

test("a thread of 10,000 messages scrolls to its start without a gap", async (t) => {
  const token = await newToken("reader");
  const writer = await program(t, "writer");
  for (let first = 1; first <= MESSAGES; first += 1_000) {
    await Promise.all(Array.from({ length: 1_000 }, (_, index) => writer.send("reader", `line ${first + index}`)));
  }
  const page = await open(t);
  await signIn(page, token);
  await conversation(page, "writer").click();
  await click(page, "Newest messages");
  await message(page, `line ${MESSAGES}`).waitFor();
  await writer.track(`reader~writer/${MESSAGES}`).read();

  const { messages } = await scrollUntil(t, page, ".messages", 0, `[data-id="reader~writer/1"]`);
  assert.equal(messages, MESSAGES);

  await writer.send("reader", "while you read the start");
  await unread(page, "writer", 1);
  await scrollUntil(t, page, ".messages", 1e7, `[data-id="reader~writer/500"]`);
  await say(page, "finished");
  await ticks(page, "finished", "Sent");
  assert.deepEqual((await texts(page)).slice(-3), [`line ${MESSAGES}`, "while you read the start", "finished"]);
});

test("loading older messages keeps the visible ones in place", async (t) => {
  const token = await newToken("scroller");
  const source = await program(t, "source");
  await Promise.all(Array.from({ length: 300 }, (_, index) => source.send("scroller", `line ${index + 1}`)));
  const page = await open(t, { path: "#/chat/source" });
  await signIn(page, token);
  await click(page, "Newest messages");
  await source.track("scroller~source/300").read();

  const { id, top } = await page.locator(".messages").evaluate((element) => {
    element.scrollTop = 0;
    const first = element.querySelectorAll("[data-id]")[2];
    return { id: first.dataset.id, top: first.getBoundingClientRect().top };
  });
  await page.locator(`[data-id="scroller~source/${Number(id.split("/")[1]) - 20}"]`).waitFor({ state: "attached" });
  const moved = (await page.locator(`[data-id="${id}"]`).boundingBox()).y - top;
  assert.ok(Math.abs(moved) < 2, `the message moved by ${moved} px`);
});
