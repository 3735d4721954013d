import assert from "node:assert/strict";
import { test } from "node:test";
import { garden } from "./garden.js";
import { click, dialog, eventually, go, inspect, message, sidebar, urls } from "./support.js";

const bottomOf = (row) => row.evaluate((element) => Math.round(element.getBoundingClientRect().bottom));

test("a room opens at its first unread message, and an older page moves no text", async (t) => {
  const { general, ann, cat } = await garden(t);
  const [laptop, writer] = await Promise.all([ann.open("~threads"), cat.connect()]);
  await laptop.getByRole("heading", { name: "Threads" }).waitFor();

  await Promise.all(Array.from({ length: 120 }, (_, index) => writer.send(general, `earlier ${index}`)));
  await sidebar(laptop, "general unread").click();
  await click(laptop, "Newest messages");
  await message(laptop, "earlier 119").waitFor();
  await eventually(() => sidebar(laptop, "general").getByRole("img").count(), 0);
  await go(laptop, "~threads");
  await Promise.all(Array.from({ length: 60 }, (_, index) => writer.send(general, `later ${index}.`)));
  await sidebar(laptop, "general unread").waitFor();
  await laptop.reload();
  await sidebar(laptop, "general").click();
  await eventually(() => laptop.locator(".unread-line + .message .text").textContent(), "later 0.");
  assert.ok(Math.abs((await bottomOf(laptop.locator(".unread-line"))) - 150) < 60);

  const held = [];
  await laptop.context().route(/messages\?.*before=/, (route) => held.push(route));
  await laptop.locator(".messages").evaluate((list) => (list.scrollTop = 10));
  await eventually(() => held.length > 0, true);
  const row = laptop.locator(`[data-id="${await laptop.locator(".message").nth(3).getAttribute("data-id")}"]`);
  const [before, count] = [await bottomOf(row), await laptop.locator(".message").count()];
  await Promise.all(held.map((route) => route.continue()));
  await laptop.context().unrouteAll();
  await eventually(async () => (await laptop.locator(".message").count()) > count, true);
  assert.equal(await bottomOf(row), before);
});

test("a search marks its words, and a hit opens in its place", async (t) => {
  const { general, ann, ben, cat } = await garden(t);
  const writer = await cat.connect();
  await writer.send(general, "Three is plenty");
  await writer.send(general, "Glad to be here", { thread: 1 });
  await Promise.all(Array.from({ length: 110 }, (_, index) => writer.send(general, `later ${index}`)));
  const [laptop, phone] = await Promise.all([ann.open(general), ben.open("")]);

  await sidebar(phone, "Search").click();
  await phone.getByLabel("Search for").fill("glad HERE");
  await phone.keyboard.press("Enter");
  await eventually(() => phone.locator(".card mark").allTextContents(), ["Glad", "here"]);
  await inspect(phone, "search");

  await laptop.getByRole("link", { name: "Search here" }).click();
  await laptop.getByLabel("Search for").fill("plen*");
  await laptop.keyboard.press("Enter");
  await laptop.locator(".card mark", { hasText: "plenty" }).waitFor();
  await inspect(laptop, "search");
  await laptop.locator(".card-place").click();
  await laptop.locator(".message.target", { hasText: "Three is plenty" }).waitFor();
});

/** Runs in each page, and records its notifications in the storage that all tabs share. */
function recordNotifications() {
  window.Notification = class {
    static permission = "granted";
    constructor(title, { body }) {
      localStorage.setItem(`shown ${crypto.randomUUID()}`, `${title}: ${body}`);
    }
    close() {}
  };
}

async function notifications(page) {
  const stored = await page.evaluate(() => Object.entries(localStorage));
  return stored.flatMap(([key, text]) => (key.startsWith("shown ") ? [text] : [])).sort();
}

test("each mention, reply and direct message notifies once, unless its room is muted", async (t) => {
  const { general, ann, ben, cat } = await garden(t);
  const [asAnn, asBen, asCat] = await Promise.all([ann.connect(), ben.connect(), cat.connect()]);
  await asAnn.send(general, "Welcome");
  await asAnn.close();
  const laptop = await ann.open("~search", (context) => context.addInitScript(recordNotifications));
  const secondTab = await laptop.context().newPage();
  await secondTab.goto(`${urls[0]}/chat/#/~search`);
  await Promise.all([sidebar(laptop, "general").waitFor(), sidebar(secondTab, "general").waitFor()]);

  await asCat.send(general, "not for anyone");
  await asCat.send(general, "look here", { mentions: [ann.id] });
  await asCat.send(general, "a reply", { thread: 1 });
  await asBen.send(ann.id, "Yes please");
  const expected = [`${ben.name}: Yes please`, `${cat.name} in #general: a reply`, `${cat.name} in #general: look here`];
  await eventually(() => notifications(laptop), expected);
  await eventually(() => laptop.title(), "(3) Search · Chat");

  await secondTab.close();
  await sidebar(laptop, "general").click();
  await click(laptop, "Options");
  await click(dialog(laptop), "Mute");
  await sidebar(laptop, "general Muted").waitFor();
  await go(laptop, "~search");
  await asCat.send(general, "again", { mentions: [ann.id] });
  await asCat.send(ann.id, "the last one");
  await eventually(() => notifications(laptop), [...expected, `${cat.name}: the last one`]);
});
