// An operator's slip puts an empty cluster at the chat's address, and later the right one again.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { test } from "node:test";
import { click, enter, eventually, inspect, linkFor, operator, PHONE, profile, tokenOf, urls, user } from "./support.js";

const [RIGHT, EMPTY] = [urls[0], process.env.EMPTY_URL];
const KEY = "peerlink.chat.account";
const saved = (page) => page.evaluate((key) => JSON.parse(localStorage.getItem(key)), KEY);
const notRecognized = (page) => page.getByText("This chat does not recognize your sign-in");

/** One address, behind which the test exchanges the cluster. */
async function address(t) {
  const sockets = new Set();
  let target = RIGHT;
  const server = createServer((socket) => {
    const { hostname, port } = new URL(target);
    const upstream = connect(port, hostname);
    for (const each of [socket, upstream]) sockets.add(each.on("error", () => {}));
    socket.pipe(upstream).pipe(socket);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const serve = (url) => {
    target = url;
    for (const socket of sockets) socket.destroy();
    sockets.clear();
  };
  t.after(() => server.close() && serve(RIGHT));
  return { url: `http://127.0.0.1:${server.address().port}`, serve };
}

/** The app would otherwise fail over to the right cluster's other addresses. */
async function browserProfile(t) {
  const context = await profile(t, PHONE);
  await context.route("**/v1/info", (route) => route.fulfill({ json: { urls: [] } }));
  return context;
}

test("an open tab keeps its sign-in, and drops it only when its own cluster ends it", async (t) => {
  const { url, serve } = await address(t);
  const name = await user("Ann Lee");
  const page = await enter(await browserProfile(t), name, url);
  const { token } = await saved(page);
  await eventually(async () => Boolean((await saved(page)).home), true);

  serve(EMPTY);
  await notRecognized(page).waitFor();
  await inspect(page, "other-cluster");
  assert.equal((await saved(page)).token, token);
  serve(RIGHT);
  await page.locator(".layout").waitFor();

  await operator.request("DELETE", `/v1/peers/${name}/sign-ins`);
  await page.getByText("You have been signed out.").waitFor();
  assert.equal(await saved(page), null);
});

test("a sign-in that version 0.8.0 saved outlasts the empty cluster", async (t) => {
  const { url, serve } = await address(t);
  const name = await user("Ben Bell");
  const credential = { name, token: await tokenOf(name) };
  const page = await (await browserProfile(t)).newPage();
  serve(EMPTY);
  await page.goto(`${url}/chat/`);
  await page.evaluate(([key, value]) => localStorage.setItem(key, JSON.stringify(value)), [KEY, credential]);

  await page.reload();
  await page.getByRole("alert").waitFor();
  assert.deepEqual(await saved(page), credential);
  serve(RIGHT);

  await page.getByRole("button", { name: /Ben Bell/, includeHidden: true }).waitFor({ state: "attached" });
});

test("a new link replaces a kept sign-in of the same user", async (t) => {
  const name = await user("Cat Cole");
  const page = await (await browserProfile(t)).newPage();
  await page.goto(`${RIGHT}/chat/`);
  await page.evaluate(([key, value]) => localStorage.setItem(key, JSON.stringify(value)), [KEY, { name, token: `plk_${name}_${"A".repeat(43)}` }]);
  await page.reload();
  await notRecognized(page).waitFor();

  await page.goto(`${RIGHT}/chat/#sign-in=${await linkFor(name)}`);
  await click(page, "Continue as Cat Cole");

  await page.locator(".layout").waitFor();
});
