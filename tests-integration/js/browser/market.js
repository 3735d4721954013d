// The example application in two browsers. MarketExampleIT passes its address, and the pid of the leader that this test kills.
import assert from "node:assert/strict";
import { test } from "node:test";
import { button, click, eventually, open, say } from "./support.js";

// Chromium itself logs each failed request: the refused text, and those to the dead router or while the browser is offline.
const expected = /status of 422.*\/api\/|ERR_CONNECTION_|ERR_INTERNET_DISCONNECTED|ERR_EMPTY_RESPONSE|^WebSocket connection to/;

const message = (page, text) => page.locator(".message", { has: page.getByText(text, { exact: true }) });
const texts = (page) => page.locator(".message p").allTextContents();
const order = (page) => page.getByRole("navigation").getByRole("button", { name: /^Blue bicycle/ });

async function logIn(t, name, profile) {
  const page = await open(t, { url: process.env.MARKET_URL, expected, failOnWarnings: true, ...profile });
  await click(page, name);
  await page.getByRole("heading", { name: "Orders" }).waitFor();
  return page;
}

test("two users trade across a leader kill and an offline period", async (t) => {
  const alice = await logIn(t, "Alice, the buyer");
  const bob = await logIn(t, "Bob, the seller", { viewport: { width: 390, height: 760 } });

  // The worker's results appear in order, and the seller's badge counts them.
  await click(alice, "Buy: Blue bicycle");
  const notices = ["Order placed: Blue bicycle", "The parcel is packed", "The label is printed", "The parcel is on its way"];
  await eventually(() => alice.locator(".notice").allTextContents(), notices);
  await say(alice, "Does it have lihgts?");
  await eventually(() => bob.locator(".badge").allTextContents(), ["5"]);
  await message(alice, "Does it have lihgts?").getByText("Delivered").waitFor();

  // The back end refuses a phone number, also in an edit.
  await say(alice, "Call 555 010 0199");
  await message(alice, "Call 555 010 0199").getByText("Keep phone numbers out of the chat.").waitFor();
  await click(alice, "Discard");
  await click(message(alice, "Does it have lihgts?"), "Edit");
  await say(alice, "Call 555 010 0199");
  await click(message(alice, "Does it have lihgts?"), "Discard");

  process.kill(Number(process.env.LEADER_PID), "SIGKILL");
  await click(message(alice, "Does it have lihgts?"), "Edit");
  await say(alice, "Does it have lights?");
  await order(bob).getByText("Does it have lights?").waitFor();

  await order(bob).click();
  await message(alice, "Does it have lights?").getByText(/Edited · Read$/).waitFor();
  await bob.getByLabel("Message").fill("Y");
  await alice.getByText("bob is typing…").waitFor();
  await say(bob, "Yes, front and rear");

  // What Alice does offline shows at once, and reaches Bob in order.
  await message(alice, "Yes, front and rear").waitFor();
  await alice.context().setOffline(true);
  const offline = ["One", "Two", "Three"];
  for (const text of offline) await say(alice, text);
  await click(message(alice, "Yes, front and rear"), "👍");
  await button(message(alice, "Yes, front and rear"), "👍 1").waitFor();
  await message(alice, "Three").getByText("Sending…").waitFor();
  assert.equal(await message(bob, "One").count(), 0);
  await alice.context().setOffline(false);
  for (const page of [alice, bob]) await eventually(() => texts(page), ["Does it have lights?", "Yes, front and rear", ...offline]);
  await button(message(bob, "Yes, front and rear"), "👍 1").waitFor();

  await message(alice, "Three").getByText("Read").waitFor();
  await click(bob, "Back to the orders");
  for (const page of [alice, bob]) await eventually(() => page.locator(".badge").count(), 0);

  await say(alice, "My number is 555 010 0199");
  await alice.getByRole("alert").getByText(/^Logged out: .*suspended/).waitFor();
});
