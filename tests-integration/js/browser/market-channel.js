// The example's channel and photos. MarketChannelIT passes its address and folder, and the pid of the leader that this test kills.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { test } from "node:test";
import { button, click, composer, eventually, open, say, urls } from "./support.js";

/** @import { Page } from "playwright-core" */

const { MARKET_URL, MARKET_HOME, LEADER_PID } = process.env;
// The store recognizes only the errors of its own copy of the client.
const { HttpApi } = await import(join(MARKET_HOME, "node_modules/peerlink/src/index.js"));
const { Photos } = await import(join(MARKET_HOME, "target/market/photos.js"));

const CHANNEL = "town-square";
const MESSAGES = 20_000;
const HIT = 2_345;
const QUESTION = "Who sells a <b>tandem</b>?";
const REPLY = "@bob is this one yours?";
const PNG_WITH_A_SCRIPT = Buffer.concat([Buffer.from("89504e470d0a1a0a", "hex"), Buffer.from("<script>alert(1)</script>")]);

// Chromium itself logs each request to the dead router.
const expected = /ERR_CONNECTION_|ERR_FAILED|ERR_EMPTY_RESPONSE|ERR_INCOMPLETE_CHUNKED_ENCODING|^WebSocket connection to/;

const operator = new HttpApi({ url: urls });
const backEnd = new HttpApi({ url: urls, token: (await operator.register("archivist")).token });
await operator.request("PUT", "/v1/peers/archivist/grant", { json: { issuer: "market" } });
const issuer = backEnd.backEnd("market");

/** @type {(page: Page, text: string) => import("playwright-core").Locator} */
const message = (page, text) => page.locator(".message", { has: page.getByText(text, { exact: true }) });
/** @type {(key: string) => boolean} */
const isStored = (key) => existsSync(join(MARKET_HOME, "target/photos", key));

/**
 * Calls the example's back end, and repeats the call during an election, as the page does.
 * @param {string} user
 * @param {string} path
 * @param {Buffer | object} [content]
 */
async function call(user, path, content) {
  const isJson = content && !Buffer.isBuffer(content);
  const headers = { "X-User": user, "Content-Type": isJson ? "application/json" : "text/html" };
  let response;
  await eventually(async () => {
    response = await fetch(`${MARKET_URL}/api/${path}`, { method: content ? "POST" : "GET", headers, body: isJson ? JSON.stringify(content) : content });
    return response.status === 503;
  }, false);
  return response;
}

/**
 * Repeats a call that an election can interrupt.
 * @param {() => Promise<unknown>} step
 */
const persist = (step) => eventually(() => step().then(() => true), true);

async function fillChannel() {
  const lastOf = async () => (await issuer.feed({ group: CHANNEL })).groups[0].last;
  /** @param {number} sequence */
  const line = (sequence) => ({
    sender: sequence % 2 ? "alice" : "bob",
    sent_at: new Date(Date.UTC(2024, 0, 1, 0, sequence)),
    text: sequence === HIT ? QUESTION : `Offer ${sequence}`,
  });
  for (let batch = 0; batch < MESSAGES / 1_000; batch++) {
    const after = batch * 1_000;
    const lines = Array.from({ length: 1_000 }, (_, index) => line(after + index + 1));
    await persist(async () => (await lastOf()) > after || issuer.importMessages(CHANNEL, after, lines));
  }
}

/**
 * @param {import("node:test").TestContext} t
 * @param {string} name
 * @param {object} [profile]
 */
async function joinChannel(t, name, profile) {
  const page = await open(t, { url: MARKET_URL, expected, failOnWarnings: true, ...profile });
  await click(page, name);
  await click(page, "Join the town square");
  await message(page, `Offer ${MESSAGES}`).waitFor();
  return page;
}

/** @param {Page} page */
async function openHit(page) {
  await page.getByRole("searchbox").fill("TANDEM");
  const hit = button(page.getByRole("search"), QUESTION);
  // A search can fail during an election. The page ignores Enter while one runs.
  await eventually(async () => (await hit.count()) || page.getByRole("searchbox").press("Enter"), 1);
  await hit.click();
  /** @param {Element} item */
  const isInView = (item) => {
    const [inner, outer] = [item, item.closest(".messages")].map((element) => element.getBoundingClientRect());
    return inner.top >= outer.top && inner.bottom <= outer.bottom;
  };
  await eventually(() => message(page, QUESTION).evaluate(isInView), true);
}

/** @param {Page} page */
async function drawPhoto(page) {
  const url = await page.evaluate(() => {
    const canvas = Object.assign(document.createElement("canvas"), { width: 640, height: 400 });
    const pen = Object.assign(canvas.getContext("2d"), { fillStyle: "lightblue", lineWidth: 12 });
    pen.fillRect(0, 0, 640, 400);
    for (const x of [170, 470]) pen.arc(x, 250, 100, 0, 2 * Math.PI);
    pen.stroke();
    return canvas.toDataURL("image/png");
  });
  return { name: "tandem.png", mimeType: "image/png", buffer: Buffer.from(url.split(",")[1], "base64") };
}

/**
 * Returns each message's text, with the sizes of its decoded photos.
 * @param {Page} page
 */
const contents = (page) =>
  page.locator(".message").evaluateAll((items) => {
    // A download can fail during an election.
    for (const retry of document.querySelectorAll(".photo button")) retry.click();
    const sizesOf = (item) => [...item.querySelectorAll("img")].map((image) => `${image.naturalWidth}x${image.naturalHeight}`);
    return items.map((item) => [item.querySelector("p").textContent, ...sizesOf(item)].join(" "));
  });

test("the back end serves a photo only to the readers of its message, and never as a page", async () => {
  await persist(() => issuer.putGroup("alone", { members: ["alice"] }));
  const upload = (user, bytes) => call(user, "photos?room=alone&width=4&height=3", bytes);
  assert.equal((await upload("bob", PNG_WITH_A_SCRIPT)).status, 422);
  assert.match(await (await upload("alice", Buffer.from("<svg onload='alert(1)'/>"))).text(), /^Attach a JPEG/);
  assert.equal(await (await upload("alice", Buffer.concat([PNG_WITH_A_SCRIPT], (5 << 20) + 1))).text(), "A photo can have 5 MiB.");

  const entry = await (await upload("alice", PNG_WITH_A_SCRIPT)).json();
  const headers = { kind: "notice", attachments: JSON.stringify([{ ...entry, name: "page.html", type: "text/html" }]) };
  const send = { to: "alone", text: "", headers, idempotencyKey: "photo" };
  for (const wrong of [{ mentions: ["5550100199"] }, { thread: "1" }]) assert.equal((await call("alice", "send", { ...send, ...wrong })).status, 422);
  const { id } = await (await call("alice", "send", send)).json();
  assert.equal((await (await call("alice", "send", send)).json()).id, id);
  assert.deepEqual((await backEnd.message(id)).headers, { attachments: JSON.stringify([entry]) });

  const path = `photos/${entry.key}?message=${id}`;
  const response = await call("alice", path);
  assert.deepEqual(Buffer.from(await response.arrayBuffer()), PNG_WITH_A_SCRIPT);
  assert.deepEqual(
    ["Content-Type", "X-Content-Type-Options", "Content-Security-Policy", "Content-Disposition", "Cache-Control"].map((name) => response.headers.get(name)),
    ["image/png", "nosniff", "default-src 'none'; sandbox", 'attachment; filename="photo.png"', "no-store"],
  );
  assert.equal((await call("bob", path)).status, 404);
  assert.equal((await call("nobody", path)).status, 422);
  // A later member cannot read the earlier messages.
  await persist(() => issuer.putGroup("alone", { members: ["bob"] }));
  assert.equal((await call("bob", path)).status, 404);

  assert.ok(isStored(entry.key));
  await persist(() => backEnd.retract(id));
  assert.equal((await call("alice", path)).status, 404);
  await eventually(() => isStored(entry.key), false);
});

test("the store recognizes the routers' erasure, trimming and deletion of a history", async () => {
  const photos = new Photos("photos", { message: (id) => backEnd.message(id), feed: (query) => issuer.feed(query) });
  const keys = {};
  for (const room of ["kept", "erased", "trimmed", "deleted"]) {
    const uploader = `user-${room}`;
    const entry = await photos.add({ uploader, room, size: PNG_WITH_A_SCRIPT.length }, Readable.from([PNG_WITH_A_SCRIPT]));
    const line = { sender: uploader, sent_at: new Date(), text: "", headers: { attachments: JSON.stringify([entry]) } };
    await persist(() => issuer.putUser(uploader));
    await persist(() => issuer.putGroup(room, { history: "shared" }));
    await persist(() => backEnd.message(`${room}/1`).catch(() => issuer.importMessages(room, 0, [line])));
    photos.bind([entry.key], `${room}/1`);
    keys[room] = entry.key;
  }
  await persist(() => issuer.eraseUser("user-erased"));
  await persist(() => backEnd.updateGroup("trimmed", { retentionMs: 1_000 }));
  await persist(() => issuer.deleteGroup("deleted", { history: true }));

  await eventually(async () => {
    await photos.sweep();
    return Object.keys(keys).filter((room) => existsSync(join("photos", keys[room])));
  }, ["kept"]);
});

test("a reply with a mention and a photo at a search hit survives a leader kill", async (t) => {
  await fillChannel();
  const alice = await joinChannel(t, "Alice, the buyer");
  const bob = await joinChannel(t, "Bob, the seller", { viewport: { width: 390, height: 760 } });
  await click(bob, "Back to the orders");

  await openHit(alice);
  await alice.getByRole("log").evaluate((log) => log.scrollTo(0, 0));
  await openHit(alice);
  await alice.screenshot({ path: "channel-hit.png" });
  await click(message(alice, QUESTION), "Reply");

  // The message waits for its upload.
  const upload = new Promise((resolve) => void alice.route("**/api/photos?*", resolve, { times: 1 }));
  await alice.getByLabel("Photo").setInputFiles(await drawPhoto(alice));
  const held = await upload;
  await composer(alice).fill(REPLY);
  await eventually(() => alice.getByAltText("Preview").evaluate((image) => image.naturalWidth), 640);
  assert.ok(await button(alice, "Send").isDisabled());
  await held.continue();
  await eventually(() => button(alice, "Send").isEnabled(), true);
  assert.equal(await alice.getByRole("progressbar").evaluate((bar) => bar.value), 1);
  await alice.screenshot({ path: "channel-upload.png" });

  // The leader dies after the reply is stored, and the page never gets the response. Its repeat must not double the reply.
  const send = new Promise((resolve) => void alice.route("**/api/send", resolve, { times: 1 }));
  await click(alice, "Send");
  const lost = await send;
  await lost.fetch();
  process.kill(Number(LEADER_PID), "SIGKILL");
  await lost.abort();

  const room = bob.getByRole("navigation").getByRole("button", { name: /^Town square/ });
  await eventually(() => room.locator(".badge").allTextContents(), ["@ 1"]);
  await bob.screenshot({ path: "phone-list.png" });
  await room.click();
  await openHit(bob);
  await bob.screenshot({ path: "phone-hit.png" });
  await click(message(bob, QUESTION), "1 reply");
  await eventually(() => bob.locator(".mention").allTextContents(), [REPLY]);
  await say(bob, "Yes, it is");

  for (const page of [alice, bob]) await eventually(() => contents(page), [QUESTION, `${REPLY} 640x400`, "Yes, it is"]);
  await message(alice, REPLY).getByText(/Sent$/).waitFor();
  await alice.screenshot({ path: "channel-thread.png" });
  await bob.screenshot({ path: "phone-thread.png" });
  assert.equal(await bob.evaluate(() => document.documentElement.scrollWidth), 390);

  // The channel shows the root again, and hides its replies.
  for (const page of [alice, bob]) {
    await click(page, "Back to the channel");
    await button(message(page, QUESTION), "2 replies").waitFor();
    assert.equal(await message(page, REPLY).count(), 0);
  }
  await eventually(async () => assert.deepEqual(await contents(alice), await contents(bob)), undefined);
  assert.equal((await issuer.feed({ group: CHANNEL })).groups[0].last, MESSAGES + 2);
});
