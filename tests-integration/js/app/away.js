// Members who were away. The test's relay writes each recipient's last mail to a file with the name of the address.
import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";
import { test } from "node:test";
import { garden } from "./garden.js";
import { button, click, dialog, enter, eventually, inspect, message, PHONE, profile, urls, user } from "./support.js";

const newAddress = () => `${crypto.randomUUID()}@example.com`;

/** Waits for a mail, and returns the first match of the pattern. */
async function takeMail(address, pattern) {
  await eventually(() => pattern.test(readFileSync(address, "utf8")), true);
  const [found] = pattern.exec(readFileSync(address, "utf8"));
  rmSync(address);
  return found;
}

async function reloadWithoutStorage(page) {
  await page.goto(`${urls[0]}/chat/icon.svg`);
  await page.evaluate(() => localStorage.clear());
  await page.goto(`${urls[0]}/chat/`);
}

const hasCookie = async (context) => (await context.cookies()).length > 0;

test("a member whose browser was cleared gets back in by mail, and pastes the link", async (t) => {
  const address = newAddress();
  const phone = await enter(await profile(t, PHONE), await user("Ann Lee", address));
  await eventually(() => hasCookie(phone.context()), true);

  await reloadWithoutStorage(phone);
  await phone.locator(".layout").waitFor();

  await phone.goto(`${urls[0]}/chat/icon.svg`);
  await phone.context().clearCookies();
  await reloadWithoutStorage(phone);
  await phone.getByLabel("Your email address").fill(address.toUpperCase());
  await click(phone, "Mail me a sign-in link");
  await phone.getByText("a link is on its way").waitFor();
  await inspect(phone, "mail-sign-in");
  const paste = async (text) => {
    await phone.getByLabel("Or paste a sign-in link").fill(text);
    await click(phone, "Open");
  };
  await paste("hello");
  await phone.getByText("That is not a sign-in link").waitFor();
  await paste(` <${await takeMail(address, /http\S+#sign-in=\S+/)}>.`);
  await click(phone, "Continue as Ann Lee");
  await phone.locator(".layout").waitFor();
});

test("the cookie does not undo a sign-out that happened offline", async (t) => {
  const laptop = await enter(await profile(t), await user("Ann Lee"));
  await eventually(() => hasCookie(laptop.context()), true);
  await laptop.context().setOffline(true);
  await laptop.locator(".me").click();
  await click(dialog(laptop), "Sign out");
  await click(dialog(laptop), "Sign out");
  await laptop.getByText("Sign in to chat").waitFor();
  const next = await laptop.context().newPage();
  await laptop.close();
  await next.context().setOffline(false);

  await reloadWithoutStorage(next);

  await next.getByText("Sign in to chat").waitFor();
});

test("a newcomer adds an address, gets a mail with a link to the message, and unsubscribes", async (t) => {
  const { general, ben, cat } = await garden(t);
  const address = newAddress();
  const phone = await ben.open("", (context) => context.grantPermissions(["notifications"]));

  await click(phone, "Add your email address");
  await phone.getByLabel("Your email address").fill(address);
  await click(phone, "Add address");
  await phone.getByLabel("Enter the code").fill(await takeMail(address, /\d{8}/));
  await click(phone, "Confirm");
  await phone.getByLabel("Mail me what I missed").waitFor();
  await phone.getByLabel("Quiet hours").check();
  await phone.getByLabel("Until", { exact: true }).fill("06:30");
  await click(phone, "Save");
  await phone.getByText("From 22:00 to 06:30").waitFor();
  await inspect(phone, "notifications");
  await phone.goto("about:blank");

  await (await cat.connect()).send(general, "The tulips are out", { mentions: [ben.id] });
  const [link, unsubscribe] = (await takeMail(address, /tulips[^]*/)).match(/http\S+/g);
  await phone.goto(link);
  await phone.locator(".message.target", { hasText: "tulips" }).waitFor();
  await phone.goto(unsubscribe);
  await inspect(phone, "unsubscribe");
  await click(phone, "Stop the mails");
  await phone.getByText("The mails have stopped").waitFor();
  await click(phone, "Open the chat");
  await phone.locator(".me").click();
  await click(phone, "Change notifications and email");
  await eventually(() => phone.getByLabel("Mail me what I missed").isChecked(), false);
});

/** Runs in the worker. Chromium can drop a notification from its list if that is read while the notification is being shown. */
function countShown() {
  const { registration } = self;
  const show = registration.showNotification.bind(registration);
  self.shown = 0;
  registration.showNotification = (...args) => show(...args).then(() => void self.shown++);
}

/** Runs in the worker. No test can click the system's notification, and only a real click may open or focus a window. */
async function tap() {
  const { promise, resolve } = Promise.withResolvers();
  self.clients.openWindow = resolve;
  self.WindowClient.prototype.focus = () => resolve("focused");
  const [notification] = await self.registration.getNotifications();
  const event = new self.NotificationEvent("notificationclick", { notification });
  event.waitUntil = () => {};
  self.dispatchEvent(event);
  return promise;
}

test("a tap on a notification opens its message, whether or not the app is open", async (t) => {
  const { general, ann, cat } = await garden(t);
  const writer = await cat.connect();
  await writer.send(general, "a root");
  for (const text of ["first reply", "second reply"]) await writer.send(general, text, { thread: 1 });
  const laptop = await ann.open("~search", (context) => context.grantPermissions(["notifications"]));
  const context = laptop.context();
  await eventually(() => context.serviceWorkers().length, 1);
  const [worker] = context.serviceWorkers();
  const devTools = await context.newCDPSession(laptop);
  const registered = new Promise((resolve) => devTools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => registrations[0] && resolve(registrations[0])));
  await devTools.send("ServiceWorker.enable");
  const { registrationId } = await registered;
  await laptop.evaluate(() => navigator.serviceWorker.ready);
  await worker.evaluate(countShown);
  let pushes = 0;
  const push = async (at) => {
    const address = `${urls[0]}/chat/#/${general}/1?at=${at}`;
    const notification = { title: "Cat in #general", body: "reply", tag: general, data: { user: ann.id, address } };
    await devTools.send("ServiceWorker.deliverPushMessage", { origin: urls[0], registrationId, data: JSON.stringify({ web_push: 8030, notification }) });
    await eventually(() => worker.evaluate(() => self.shown), ++pushes);
    assert.deepEqual(await worker.evaluate(async () => (await self.registration.getNotifications()).map(({ data }) => data.address)), [address]);
  };

  await push(2);
  assert.equal(await worker.evaluate(tap), "focused");
  await laptop.locator(".thread .message.target", { hasText: "first reply" }).waitFor();

  await laptop.goto(`${urls[0]}/console/logo.svg`);
  await push(3);
  await laptop.goto(await worker.evaluate(tap));
  await laptop.locator(".thread .message.target", { hasText: "second reply" }).waitFor();
  await message(laptop.locator(".room"), "a root").waitFor();
  await button(laptop, "Follow").waitFor();
});
