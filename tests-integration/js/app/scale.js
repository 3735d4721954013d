// The size of a visit, and a channel with 100,000 messages and 10,000 members. The limits on time are wide, because test machines vary.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../../../client/js/src/index.js";
import { channel, enter, go, ISSUER, linkFor, operator, profile, program, sidebar, urls, user } from "./support.js";

const MESSAGES = 100_000;
const MEMBERS = 10_000;
const SCROLLED = 10_000;
const BATCH = 1_000;
const TEXTS = ["Sounds good", "See https://example.com/plan and run `make all`, then tell us what **really** happened.", "```\nfor bed in beds:\n    water(bed)\n```", "A longer thought. ".repeat(20)];

async function largeChannel() {
  const members = [];
  while (members.length < MEMBERS) members.push(...(await Promise.all(Array.from({ length: 50 }, (_, index) => user(`Member ${members.length + index}`)))));
  const name = await channel("large", []);
  const path = `/v1/issuers/${ISSUER}/groups/${name}`;
  const start = Date.now() - MESSAGES * 60_000;
  const message = (index) => ({ sender: members[(index * 7) % MEMBERS], sent_at: new Date(start + index * 60_000), content_type: "text/markdown", text: TEXTS[index % TEXTS.length] });
  const { token } = await operator.register(`${name}-importer`);
  await operator.request("PUT", `/v1/peers/${name}-importer/grant`, { json: { issuer: ISSUER } });
  const backEnd = new HttpApi({ url: urls, token });
  for (let after = 0; after < MESSAGES; after += BATCH) {
    await backEnd.request("POST", `${path}/import`, { json: { after, messages: Array.from({ length: BATCH }, (_, index) => message(after + index)) } });
  }
  for (let first = 0; first < MEMBERS; first += BATCH) await operator.request("PUT", path, { json: { channel: true, members: members.slice(first, first + BATCH) } });
  return { name, members };
}

/** Runs in the page. Scrolls up by a screen per frame, until the list shows the message with this number. */
async function scrollUpTo(sequence) {
  const root = document.querySelector("peerlink-chat").shadowRoot;
  const list = root.querySelector(".messages");
  let elements = 0;
  while (Number(list.querySelector("[data-id]").dataset.id.match(/\d+$/)[0]) > sequence) {
    list.scrollTop -= list.clientHeight;
    elements = Math.max(elements, root.querySelectorAll("*").length);
    await new Promise(requestAnimationFrame);
  }
  return elements;
}

test("a first visit is small, and a second one transfers no code", async (t) => {
  const name = await user("Visitor");
  await channel("general", [name]);
  const page = await (await profile(t)).newPage();
  const transfers = async () => {
    await page.locator(".beginning").waitFor();
    return page.evaluate(() => performance.getEntries().flatMap(({ name: url, transferSize }) => (transferSize === undefined ? [] : [{ url, transferSize }])));
  };
  const sum = (list) => list.reduce((bytes, { transferSize }) => bytes + transferSize, 0);

  await page.goto(`${urls[0]}/chat/#sign-in=${await linkFor(name)}`);
  await page.getByRole("button", { name: /^Continue as/ }).click();
  const first = await transfers();
  await page.goto("about:blank");
  await page.goto(`${urls[0]}/chat/`);
  const second = await transfers();

  t.diagnostic(`measured: the first visit transfers ${sum(first)} bytes, and the second ${sum(second)}`);
  assert.ok(sum(first) <= 146_000);
  // A browser reports 300 bytes for a response without a body.
  assert.deepEqual(second.filter(({ url, transferSize }) => !url.includes("/v1/") && transferSize > 300), []);
});

test("a large channel opens with few requests, and scrolls within bounds", async (t) => {
  const { name, members } = await largeChannel();
  const page = await enter(await profile(t), members[0]);
  await go(page, "~threads");
  await page.reload();
  await page.getByRole("heading", { name: "Threads" }).waitFor();
  await page.waitForLoadState("networkidle");

  const requests = [];
  // The icon comes from the browser's cache.
  page.on("request", (request) => request.url().endsWith("/icon.svg") || requests.push(new URL(request.url()).pathname));
  const openMs = await sidebar(page, "large").evaluate(async (link) => {
    const start = performance.now();
    link.click();
    while (!link.getRootNode().querySelector(".message:last-child .author")?.textContent.startsWith("Member")) await new Promise(requestAnimationFrame);
    return Math.round(performance.now() - start);
  });
  await page.waitForTimeout(2_000);
  t.diagnostic(`measured: the channel opens in ${openMs} ms with ${requests.length} requests`);
  assert.ok(requests.length <= 6, requests.join());
  assert.ok(openMs < 5_000);

  await page.evaluate(() => {
    window.longest = 0;
    new PerformanceObserver((list) => list.getEntries().forEach(({ duration }) => (window.longest = Math.max(window.longest, duration)))).observe({ type: "longtask" });
  });
  const writer = await program(t, members[1]);
  let sent = 0;
  const writing = setInterval(() => writer.send(name, TEXTS[sent++ % TEXTS.length], { contentType: "text/markdown" }), 50);
  t.after(() => clearInterval(writing));
  const heapMb = () => page.evaluate(() => (window.gc(), performance.memory.usedJSHeapSize / 1e6));
  await page.waitForTimeout(15_000);
  await page.evaluate(scrollUpTo, MESSAGES - SCROLLED / 10);
  let longest = await page.evaluate(() => window.longest);
  const early = await heapMb();
  // The forced collection is not a task of the app.
  await page.waitForTimeout(200);
  await page.evaluate(() => (window.longest = 0));
  const elements = await page.evaluate(scrollUpTo, MESSAGES - SCROLLED);
  clearInterval(writing);
  longest = Math.max(longest, await page.evaluate(() => window.longest));
  const late = await heapMb();

  t.diagnostic(`measured: at most ${elements} elements; heap ${early.toFixed(1)} MB, then ${late.toFixed(1)} MB; longest task ${longest || "under 50"} ms; ${sent} new messages`);
  assert.ok(elements < 5_000);
  assert.ok(late - early < 5);
  assert.ok(longest < 1_000);
});
