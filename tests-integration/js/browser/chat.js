import assert from "node:assert/strict";
import { test } from "node:test";
import {
  button, click, composer, conversation, dialog, eventually, message, newToken, open, program, register, say, signIn, startChat, texts, ticks, urls,
} from "./support.js";

test("two users chat and see the ticks change, and one goes offline and catches up", async (t) => {
  const alice = await register(t, "alice");
  let bob = await register(t, "bob", { url: urls[1] });

  await startChat(alice, "bob");
  await alice.getByText("Online", { exact: true }).waitFor();
  await say(alice, "build 117 is green");
  await ticks(alice, "build 117 is green", "Delivered");
  await conversation(bob, "alice").getByLabel("1 unread").waitFor();
  await conversation(bob, "alice").click();
  await ticks(alice, "build 117 is green", "Read");

  await click(message(bob, "build 117 is green"), "Reply");
  await composer(bob).pressSequentially("ship it");
  await alice.getByText("bob is typing…").waitFor();
  await click(bob, "Send");
  assert.equal(await message(alice, "ship it").locator("blockquote").textContent(), "alice build 117 is green");
  await ticks(bob, "ship it", "Read");

  const profile = bob.context();
  await bob.close();
  await alice.getByText(/^Last seen/).waitFor();
  for (const text of ["one", "two", "three"]) await say(alice, text);
  await ticks(alice, "three", "Sent");

  bob = await profile.newPage();
  await bob.goto(urls[1]);
  await click(bob, "Continue as bob");
  await conversation(bob, "alice").getByLabel("3 unread").waitFor();
  await ticks(alice, "one", "Delivered");
  await conversation(bob, "alice").click();
  await ticks(alice, "three", "Read");
  await bob.reload();
  await eventually(() => texts(bob), ["build 117 is green", "ship it", "one", "two", "three"]);
  await conversation(bob, "alice").waitFor();
  assert.equal(await bob.locator(".badge").count(), 0);
});

test("a group shows each recipient's state, and its owner manages it", async (t) => {
  const owner = await register(t, "owner");
  const guest = await register(t, "guest", { expected: /status of 40[34]/ });
  const absent = await program(t, "absent");

  await click(owner, "New conversation");
  await click(owner, "Create a group");
  await owner.getByLabel("Group name").fill("Team");
  await click(owner, "Create");
  await click(owner, "Members");
  await absent.http.joinGroup("team");
  await owner.getByLabel("Peer to invite").fill("guest");
  await click(owner, "Invite");
  await click(guest, "Join");
  await composer(guest).waitFor();
  await owner.keyboard.press("Escape");

  await say(owner, "stand-up in five");
  await message(owner, "stand-up in five").getByText("Read by guest · Waiting for absent").waitFor();
  await ticks(owner, "stand-up in five", "Sent");
  absent.subscribe(() => {});
  await message(owner, "stand-up in five").getByText("Read by guest · Delivered to absent").waitFor();
  await ticks(owner, "stand-up in five", "Delivered");

  await click(owner, "Members");
  await owner.getByLabel("Role of guest").selectOption("reader");
  await click(owner, "Ban absent");
  await click(dialog(owner), "Ban");
  const roles = async () => (await owner.locator("dialog li").count()) + " " + (await owner.getByLabel("Role of guest").inputValue());
  await eventually(roles, "2 reader");
  await assert.rejects(absent.http.joinGroup("team"));
  await guest.getByText("You are a reader in this group").waitFor();

  await click(guest, "Members");
  await click(guest, "Leave group");
  await click(dialog(guest), "Leave group");
  await conversation(guest, "team").waitFor({ state: "detached" });
});

test("a second device signs in with a token and follows the first, until the token is revoked", async (t) => {
  const laptop = await register(t, "carol");
  await newToken("dave");
  await click(laptop, "Account of carol");
  await laptop.getByLabel("Label of the new token").fill("phone");
  await click(laptop, "Create token");
  const token = await laptop.getByLabel("This is the new token.").inputValue();
  await laptop.keyboard.press("Escape");

  const phone = await open(t, { viewport: { width: 375, height: 700 }, hasTouch: true, isMobile: true, expected: /status of 401/ });
  await signIn(phone, token);
  await phone.getByText("No conversations yet").waitFor();
  await startChat(laptop, "dave");
  await say(laptop, "from the laptop");
  await conversation(phone, "dave").click();
  await say(phone, "from the phone");
  await eventually(() => texts(laptop), ["from the laptop", "from the phone"]);
  assert.equal(await phone.evaluate(() => document.documentElement.scrollWidth), 375);

  await click(laptop, "Account of carol");
  await click(laptop.getByRole("listitem").filter({ hasText: "phone" }), "Revoke");
  await click(dialog(laptop), "Revoke");
  await phone.getByRole("alert").waitFor();
  await button(phone, "Register").waitFor();
});

test("the keyboard alone finds a peer in the directory and sends a message", async (t) => {
  const listed = await program(t, "zoe");
  await listed.http.setProfile({ display_name: "Zoë Ångström" });
  const received = new Promise((resolve) => listed.subscribe(resolve));
  const page = await register(t, "typist");

  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-label"));
  for (let tabs = 0; tabs < 20 && (await focused()) !== "New conversation"; tabs++) await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await eventually(focused, "Search peers");
  await page.keyboard.type("angs");
  await page.getByText("Message angs").waitFor();
  await page.getByText("Zoë Ångström").waitFor();
  await page.keyboard.press("Enter");
  await eventually(focused, "Message");
  await page.keyboard.type("first");
  await page.keyboard.press("Shift+Enter");
  await page.keyboard.type("second");
  await page.keyboard.press("Enter");

  assert.equal((await received).text, "first\nsecond");
});

test("errors name their cause", async (t) => {
  await newToken("taken");
  const page = await open(t, { expected: /status of 40[1349]/ });
  await page.getByLabel("Name", { exact: true }).fill("taken");
  await click(page, "Register");
  assert.match(await page.getByRole("alert").textContent(), /taken|another/);
  await signIn(page, await newToken("lost"));
  await startChat(page, "nobody");
  await page.getByText("You cannot write to nobody").waitFor();

  const hermit = await program(t, "hermit");
  await hermit.send("lost", "do not reply");
  await hermit.http.request("PUT", "/v1/blocked/lost");
  await conversation(page, "hermit").click();
  await say(page, "may I?");
  await page.getByRole("img", { name: "Not sent" }).waitFor();
  await click(page, "Discard");
  await eventually(() => texts(page), ["do not reply"]);
});

test("a queue is not presented as a group", async (t) => {
  const token = await newToken("dispatcher");
  const dispatcher = await program(t, "dispatcher", token);
  await dispatcher.queue("renders").create();
  await dispatcher.send("renders", "scene 1");
  const page = await open(t, { path: "#/chat/renders" });
  await signIn(page, token);

  await eventually(() => texts(page), ["scene 1"]);

  assert.match(await page.locator(".thread .bar").textContent(), /Work queue/);
  assert.equal(await composer(page).getAttribute("placeholder"), "Add a job to renders");
  await click(page, "Members");
  await button(page, "Delete queue").waitFor();
});

test("a reloaded page keeps trying to resume its session while routers are overloaded", async (t) => {
  const page = await register(t, "patient");
  const error = { code: "OVERLOADED", message: "no keys yet", retryable: true };
  await page.clock.install();
  let overloaded = true;
  await page.routeWebSocket("**/v1/ws", (socket) => (overloaded ? socket.onMessage(() => socket.send(JSON.stringify({ error }))) : socket.connectToServer()));
  await page.reload();
  await eventually(async () => (await page.clock.fastForward(31_000), page.getByText("No keys yet").count()), 1);

  overloaded = false;

  await button(page, "Account of patient").waitFor();
});

test("the list describes bodies that are not text", async (t) => {
  const page = await register(t, "collector");
  const camera = await program(t, "camera");
  for (const [body, contentType, preview] of [
    [Uint8Array.of(0x89, 0x50, 0xff), "image/png", /^3 B of image\/png$/],
    ["opaque", "application/peerlink-e2ee", /^End-to-end encrypted message$/],
    ["a \uFFFD in text", "text/plain", /^a \uFFFD in text$/],
  ]) {
    await camera.send("collector", body, { contentType });
    await conversation(page, "camera").getByText(preview).waitFor();
    await page.reload();
    await conversation(page, "camera").getByText(preview).waitFor();
  }
});

test("a refused reaction is undone, and can be repeated", async (t) => {
  const page = await register(t, "fan", { expected: /status of 400/ });
  const star = await program(t, "star");
  const { id } = await star.send("fan", "new album");
  await conversation(page, "star").click();
  const problem = { code: "BAD_REQUEST", detail: "not this time", retryable: false };
  await page.route("**/reactions/*", (route) => route.fulfill({ status: 400, contentType: "application/problem+json", json: problem }), { times: 1 });

  await click(message(page, "new album"), "React");
  await click(dialog(page), "👍");
  await message(page, "new album").getByText("Not this time").waitFor();
  assert.equal(await page.locator(".reaction").count(), 0);
  await click(message(page, "new album"), "Try again");

  await eventually(() => page.locator(".reaction").allTextContents(), ["👍 1"]);
  await eventually(async () => (await star.http.history("fan")).messages.find((each) => each.id === id).reactions?.length, 1);
});

test("a channel shows mentions and threads, and the list names the last sender", async (t) => {
  const page = await register(t, "moderator");
  const member = await program(t, "member-7");
  await member.http.setProfile({ display_name: "Mia <b>Berg</b>", listed: false });
  await click(page, "New conversation");
  await click(page, "Create a group");
  await page.getByLabel("Group name").fill("plaza");
  await page.getByRole("checkbox", { name: /^Channel/ }).check();
  await click(page, "Create");
  await page.getByText("Channel · 1 member").waitFor();
  await member.http.joinGroup("plaza");
  await say(page, "welcome, @Member-7. Write to me@example.com");
  await ticks(page, "welcome, @Member-7. Write to me@example.com", "Sent");
  assert.deepEqual((await member.http.history("plaza")).messages[0].mentions, ["member-7"]);

  await page.evaluate(() => (location.hash = "#/chat"));
  await page.getByText("Choose a conversation").waitFor();
  await member.send("plaza", "thank you", { thread: 1, mentions: ["moderator"] });
  await conversation(page, "plaza").getByLabel("1 unread, 1 mention").waitFor();
  await conversation(page, "plaza").getByText("Mia <b>Berg</b>: thank you").click();
  await page.locator(".mentioned").getByText("Mentions you").waitFor();
  await page.getByRole("link", { name: "1 reply" }).click();
  await page.locator(".thread-root").getByText("welcome, @Member-7").waitFor();
  await say(page, "any time");
  await ticks(page, "any time", "Sent");
  await member.send("plaza", "elsewhere");
  await member.send("plaza", "good", { thread: 1 });
  await eventually(() => texts(page), ["thank you", "any time", "good"]);
  await page.getByRole("link", { name: "All messages" }).click();
  await page.getByRole("link", { name: "3 replies" }).waitFor();
});

test("a failure for one recipient does not mark a message that another can still get", async (t) => {
  const page = await register(t, "announcer");
  const [strict, traveller] = [await program(t, "strict"), await program(t, "traveller")];
  await strict.http.createGroup("notices");
  await traveller.http.joinGroup("notices");
  strict.subscribe((received) => received.reject("not for me"));
  await startChat(page, "strict");
  await say(page, "only you");
  await ticks(page, "only you", "Not delivered");

  await click(page, "New conversation");
  await click(page, "Join a group");
  await page.getByLabel("Group name").fill("notices");
  await page.getByLabel("Group name").press("Enter");
  await page.getByText("Group · 3 members").waitFor();
  await say(page, "everyone");
  await message(page, "everyone").getByText("Waiting for traveller · Failed for strict").waitFor();
  await ticks(page, "everyone", "Sent");
});
