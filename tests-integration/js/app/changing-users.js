// One browser or element has several users in turn.
import assert from "node:assert/strict";
import { test } from "node:test";
import { garden } from "./garden.js";
import { site } from "./site.js";
import { button, channel, click, composer, dialog, eventually, go, inspect, linkFor, message, operator, PATIENCE_MS, sidebar, tokenOf, urls } from "./support.js";

/** Runs in each page, and lists its open notifications in `window.shown`. */
function recordNotifications() {
  window.shown = new Set();
  window.Notification = class {
    static permission = "granted";
    constructor(title, { body }) {
      this.body = body;
      window.shown.add(this);
    }
    close() {
      window.shown.delete(this);
    }
  };
}

const notifications = (page) => page.evaluate(() => [...window.shown].map(({ body }) => body));
const signInScreen = (page) => page.getByRole("heading", { name: "Sign in to chat" });
const setToken = (page, token) => page.evaluate((value) => (document.querySelector("peerlink-chat").token = value), token);

async function embed(t, attributes, token) {
  const page = await site(t, `<script>(${recordNotifications})()</script><peerlink-chat ${attributes}></peerlink-chat><script type="module" src="${urls[0]}/chat/element.js"></script>`);
  await setToken(page, token);
  return page;
}

test("a sign-out works offline, and leaves nothing in another tab, behind Back or in a notification", async (t) => {
  const { general, ann, ben, cat } = await garden(t);
  const laptop = await ann.open("~search?q=diagnosis", (context) => context.addInitScript(recordNotifications));
  await laptop.getByText("Nothing found").waitFor();
  await go(laptop, general);
  await composer(laptop).waitFor();
  const secondTab = await laptop.context().newPage();
  await secondTab.goto(`${urls[0]}/chat/#/~search?q=lawyer`);
  await secondTab.getByText("Nothing found").waitFor();
  await (await cat.connect()).send(ann.id, "Get well soon");
  await eventually(() => notifications(laptop), ["Get well soon"]);

  await laptop.context().setOffline(true);
  await laptop.getByRole("button", { name: /Settings/ }).click();
  await click(dialog(laptop), "Sign out");
  await laptop.getByText("Sign out on this device?").waitFor();
  await click(dialog(laptop), "Sign out");
  await Promise.all([signInScreen(laptop).waitFor(), signInScreen(secondTab).waitFor()]);
  await eventually(async () => [await notifications(laptop), await laptop.title(), secondTab.url()], [[], "Chat", `${urls[0]}/chat/`]);

  await laptop.context().setOffline(false);
  await secondTab.goto(`${urls[0]}/chat/#sign-in=${await linkFor(ben.id)}`);
  await click(secondTab, `Continue as ${ben.name}`);
  await composer(laptop).waitFor();
  await laptop.goBack();
  await eventually(() => laptop.url(), `${urls[0]}/chat/#/${general}`);
  assert.equal(await laptop.getByLabel("Search for").count(), 0);
});

test("a member who opens an invitation again lands in the chat, and can sign out while suspended", async (t) => {
  const { general, ann } = await garden(t);
  const laptop = await ann.open(general);

  await laptop.goto(`${urls[0]}/chat/#sign-in=${await linkFor()}`);
  await laptop.getByText(`You are already signed in as ${ann.name}`).waitFor();
  await operator.request("PUT", `/v1/peers/${ann.id}/suspension`);
  await laptop.getByText("Your account is suspended").waitFor();
  await inspect(laptop, "suspended");
  await click(laptop, "Sign out");
  await click(dialog(laptop), "Sign out");

  await signInScreen(laptop).waitFor();
});

test("a member can sign out while the routers do not answer", async (t) => {
  const { general, ann } = await garden(t);
  const laptop = await ann.open(general);
  await laptop.route("**/v1/**", () => {});
  await laptop.routeWebSocket("**/v1/ws", () => {});

  await laptop.reload();
  await button(laptop, "Sign out").click({ timeout: PATIENCE_MS / 3 });
  await click(dialog(laptop), "Sign out");

  await signInScreen(laptop).waitFor();
});

test("an element keeps its screen for a renewed token, and clears it for another user", async (t) => {
  const { ann, ben } = await garden(t);
  await channel("divorce", [ann.id]);
  const page = await embed(t, "", await tokenOf(ann.id));
  await sidebar(page, "divorce").click();
  await composer(page).fill("half a sentence");
  const box = await composer(page).elementHandle();

  const checked = page.waitForResponse("**/v1/me");
  await setToken(page, await tokenOf(ann.id));
  await checked;
  await page.keyboard.press("Enter");
  await message(page, "half a sentence").waitFor();
  assert.equal(await box.evaluate((element) => element.isConnected), true);

  await setToken(page, await tokenOf(ben.id));
  await page.getByRole("button", { name: new RegExp(ben.name) }).waitFor();
  assert.doesNotMatch(await page.locator(".root").innerText(), /divorce|half a sentence/);
});

test("the page's shortcuts do not fire in the element, which announces only its own room", async (t) => {
  const { general, ann, cat } = await garden(t);
  const page = await embed(t, `room="${general}"`, await tokenOf(ann.id));
  await page.evaluate(() => {
    window.keys = [];
    for (const type of ["keydown", "keypress", "keyup"]) document.addEventListener(type, ({ key }) => window.keys.push(`${type} ${key}`));
  });

  await composer(page).pressSequentially("s/?");
  await page.keyboard.press("Escape");
  assert.deepEqual(await page.evaluate(() => window.keys), ["keydown Escape", "keyup Escape"]);

  const asCat = await cat.connect();
  await asCat.send(general, "a root");
  await asCat.send(ann.id, "in another room");
  await asCat.send(general, "in this room", { thread: 1, mentions: [ann.id] });
  await eventually(() => notifications(page), ["in this room"]);
});
