// The example application in two browsers. MarketExampleIT passes its address, and the pid of the leader that this test kills.
import assert from "node:assert/strict";
import { test } from "node:test";
import { button, click, eventually, open, say } from "./support.js";

// Chromium itself logs each failed request: the refused text, and those to the dead router or while the browser is offline.
const expected = /status of 422.*\/api\/|ERR_CONNECTION_|ERR_INTERNET_DISCONNECTED|ERR_FAILED|ERR_EMPTY_RESPONSE|^WebSocket connection to/;

const QUESTION = "@assistant how do returns work?";
const ANSWER =
  "You can return any item within 30 days. Pack it as it came, and ask the seller for a label in this chat. The refund follows once the parcel has arrived.";

const message = (page, text) => page.locator(".message", { has: page.getByText(text, { exact: true }) });
const texts = (page) => page.locator(".message p").allTextContents();
const order = (page) => page.getByRole("navigation").getByRole("button", { name: /^Blue bicycle/ });

async function logIn(t, name, profile) {
  const page = await open(t, { url: process.env.MARKET_URL, expected, failOnWarnings: true, ...profile });
  await click(page, name);
  await page.getByRole("heading", { name: "Orders" }).waitFor();
  return page;
}

test("a lost response buys once, a failed load can be retried, and a logout clears the saved chats", async (t) => {
  const alice = await logIn(t, "Alice, the buyer");
  await alice.route("**/api/buy", (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await click(alice, "Buy: Oak desk");
  await alice.getByRole("alert").waitFor();

  const problem = { status: 503, contentType: "application/problem+json", headers: { "Access-Control-Allow-Origin": "*" } };
  await alice.route("**/v1/conversations/*/messages*", (route) => route.fulfill({ ...problem, json: { code: "INTERNAL", detail: "it broke" } }));
  await click(alice, "Buy: Oak desk");
  await alice.getByText("The chat could not be loaded: it broke").waitFor();
  await button(alice, "Retry").waitFor();
  await alice.getByRole("navigation").getByText("The parcel is on its way").waitFor();
  await alice.unrouteAll();
  // Another read may have repaired the chat already.
  await alice.getByRole("button", { name: "Retry" }).evaluateAll((buttons) => buttons.forEach((each) => each.click()));
  await eventually(() => alice.locator(".notice").count(), 4);
  assert.equal(await alice.getByRole("navigation").getByRole("button", { name: /^Oak desk/ }).count(), 1);

  assert.match(await alice.evaluate(() => JSON.stringify({ ...sessionStorage })), /Order placed|T3JkZXIg/);
  await click(alice, "Log out");
  await button(alice, "Alice, the buyer").waitFor();
  assert.equal(await alice.evaluate(() => sessionStorage.length), 0);

  const bob = await logIn(t, "Bob, the seller");
  await bob.getByRole("navigation").getByRole("button", { name: /^Oak desk/ }).click();
  await eventually(() => bob.locator(".badge").count(), 0);
  await click(bob, "Log out");
  await button(bob, "Bob, the seller").waitFor();
});

test("a second login cannot begin before the first has ended", async (t) => {
  const page = await open(t, { url: process.env.MARKET_URL, expected, failOnWarnings: true });
  const login = new Promise((resolve) => void page.route("**/api/login", resolve));
  await click(page, "Alice, the buyer");
  const held = await login;

  assert.ok(await button(page, "Bob, the seller").isDisabled());

  await held.continue();
  await click(page, "Log out");
  await eventually(() => button(page, "Bob, the seller").isEnabled(), true);
});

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

  // The leader dies in the middle of a streamed answer.
  await say(alice, QUESTION);
  const answer = alice.locator(".message", { hasText: "You can return" });
  await answer.getByText("Writing…").waitFor();
  process.kill(Number(process.env.LEADER_PID), "SIGKILL");
  await alice.screenshot({ path: "market-streaming.png" });
  assert.notEqual(await answer.locator("p").textContent(), ANSWER);
  await eventually(() => answer.locator("p").allTextContents(), [ANSWER]);
  await eventually(() => answer.getByText(/Writing|Interrupted|Edited/).count(), 0);
  await alice.screenshot({ path: "market-answered.png" });
  await say(alice, "Thanks");
  await click(message(alice, "Thanks"), "Edit");
  await say(alice, "Thank you");
  await order(bob).getByText("Thank you").waitFor();

  await click(message(alice, "Does it have lihgts?"), "Edit");
  await say(alice, "Does it have lights?");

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
  for (const page of [alice, bob]) await eventually(() => texts(page), ["Does it have lights?", QUESTION, ANSWER, "Thank you", "Yes, front and rear", ...offline]);
  await button(message(bob, "Yes, front and rear"), "👍 1").waitFor();

  await message(alice, "Three").getByText("Read").waitFor();
  await click(bob, "Back to the orders");
  for (const page of [alice, bob]) await eventually(() => page.locator(".badge").count(), 0);

  await say(alice, "My number is 555 010 0199");
  await alice.getByRole("alert").getByText(/^Logged out: .*suspended/).waitFor();
});
