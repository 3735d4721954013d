// Where a list is after new messages and after Back, and what a view says about its state.
import assert from "node:assert/strict";
import { test } from "node:test";
import { garden, unique } from "./garden.js";
import { button, click, composer, eventually, go, inspect, message, say, sidebar } from "./support.js";

const bottomOf = (row) => row.evaluate((element) => Math.round(element.getBoundingClientRect().bottom));
const sendMany = (writer, room, count, text) => Promise.all(Array.from({ length: count }, (_, index) => writer.send(room, text(index))));

test("a laptop that wakes stops at the first of 300 new messages", async (t) => {
  const { general, ann, cat } = await garden(t);
  const [laptop, writer] = await Promise.all([ann.open(general), cat.connect()]);
  await writer.send(general, "good night");
  await message(laptop, "good night").waitFor();

  await laptop.context().setOffline(true);
  await sendMany(writer, general, 299, (index) => `overnight ${index}.`);
  await writer.send(general, "look here", { mentions: [ann.id] });
  await laptop.context().setOffline(false);

  await sidebar(laptop, "general 1 unread mentions").waitFor();
  await eventually(() => laptop.locator(".unread-line + .message .text").textContent(), "overnight 0.");
  await button(laptop, "Newest messages").waitFor();
  await inspect(laptop, "woken");
  assert.equal(await laptop.title(), "(1) #general · Chat");

  await laptop.locator(".messages").press("End");
  await message(laptop, "look here").waitFor();
  await eventually(() => laptop.title(), "#general · Chat");
  await sidebar(laptop, "general unread").waitFor();
  await click(laptop, "Mark as read");
  await eventually(() => sidebar(laptop, "general").getByRole("img").count(), 0);
});

test("Back returns to the same place in a room and in the results of a search", async (t) => {
  const { general, ben, cat } = await garden(t);
  const writer = await cat.connect();
  await sendMany(writer, general, 80, (index) => `tulip ${index}.`);
  await writer.send(general, "a reply", { thread: 50 });
  const phone = await ben.open(`${general}?at=40`);
  await phone.locator(".message.target").waitFor();
  await button(phone, "Earlier unread messages").waitFor();
  await inspect(phone, "skipped");

  const root = phone.locator(`.room [data-id="${general}/50"]`);
  await root.evaluate((row) => row.scrollIntoView({ block: "start" }));
  const before = await bottomOf(root);
  await root.getByRole("link", { name: "1 reply" }).click();
  await message(phone.locator(".thread"), "a reply").waitFor();
  await phone.goBack();
  await phone.locator(".thread").waitFor({ state: "detached" });
  assert.equal(await bottomOf(root), before);

  await go(phone, "~search?q=tulip");
  const hit = phone.locator(".card", { hasText: "tulip 65." });
  await hit.scrollIntoViewIfNeeded();
  const hitBefore = await bottomOf(hit);
  await hit.locator(".card-place").click();
  await phone.locator(".message.target", { hasText: "tulip 65." }).waitFor();
  await phone.goBack();
  await hit.waitFor();
  assert.equal(await bottomOf(hit), hitBefore);
  await hit.locator(".card-place").click();
  await phone.getByLabel("Back to the list").filter({ visible: true }).click();
  await hit.waitFor();
  assert.equal(await bottomOf(hit), hitBefore);
});

test("a thread shows its root's reactions, and claims nothing while offline", async (t) => {
  const { general, ann, cat } = await garden(t);
  const writer = await cat.connect();
  const [first, second] = [await writer.send(general, "first root"), await writer.send(general, "second root")];
  await writer.http.react(first.id, "🎉");
  await writer.send(general, "a reply", { thread: second.sequence });
  const laptop = await ann.open(`${general}/1`);
  const thread = laptop.locator(".thread");

  await button(thread, "🎉 1").click();
  await button(laptop.locator(".room"), "🎉 2").waitFor();
  await button(thread, "🎉 2").waitFor();

  await laptop.context().setOffline(true);
  await laptop.getByText("Reconnecting").waitFor();
  await go(laptop, `${general}/2`);
  await thread.getByText("The messages appear when the connection is back.").waitFor();
  assert.doesNotMatch(await thread.innerText(), /No replies yet|not available/);

  await go(laptop, "~mentions");
  await button(laptop, "Try again").waitFor();
  await laptop.context().setOffline(false);
  await laptop.getByText("No mentions yet").waitFor();
});

test("a private channel has an invitation, a lock, and after a removal the message that was not sent", async (t) => {
  const { ann, cat } = await garden(t);
  const owner = (await cat.connect()).http;
  const board = unique("board-");
  await owner.createGroup(board, { channel: true, private: true, title: "Правление" });
  await owner.manage(board).invite(ann.id);
  const laptop = await ann.open(board);

  await laptop.locator(".room").getByText("invited you to Правление").waitFor();
  await eventually(() => laptop.title(), "(1) Chat");
  await click(laptop.locator(".room"), "Join");
  await sidebar(laptop, "Правление \\(private\\)").waitFor();
  await composer(laptop).waitFor();

  await laptop.context().setOffline(true);
  await laptop.getByText("Reconnecting").waitFor();
  await say(laptop, "the minutes");
  await owner.manage(board).remove(ann.id);
  await go(laptop, "~threads");
  await laptop.context().setOffline(false);
  await laptop.getByRole("navigation").getByText("Not sent: the minutes").waitFor();
  await inspect(laptop, "refused");

  await go(laptop, board);
  await laptop.getByText("You cannot open this conversation").waitFor();
  assert.equal(await composer(laptop).count(), 0);
  await click(laptop.locator(".room"), "Discard");
  await laptop.getByText("Not sent").waitFor({ state: "detached" });
});
