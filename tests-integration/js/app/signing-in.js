import assert from "node:assert/strict";
import { test } from "node:test";
import { garden, unique } from "./garden.js";
import { button, channel, click, composer, dialog, eventually, inspect, linkFor, PHONE, profile, sidebar, urls } from "./support.js";

test("a member arrives by link, and stays signed in", async (t) => {
  const { general, ann } = await garden(t);
  const laptop = await ann.open(general);

  await laptop.getByRole("heading", { name: "general" }).waitFor();
  assert.doesNotMatch(laptop.url(), /sign-in/);
  await laptop.reload();
  await laptop.getByText("Everything about our garden").waitFor();
});

test("a newcomer chooses a name, joins a channel, and changes the name", async (t) => {
  const { ann } = await garden(t);
  const topic = unique("tulips");
  const flowers = await channel("flowers", [ann.id], { topic });
  const phone = await (await profile(t, PHONE)).newPage();

  await phone.goto(`${urls.at(-1)}/chat`);
  await phone.getByText("the sign-in link that you were sent").waitFor();
  await inspect(phone, "sign-in");
  await phone.goto(`${phone.url()}#sign-in=${await linkFor()}`);
  await phone.getByLabel("What should people call you?").fill("Dev");
  await inspect(phone, "welcome");
  await click(phone, "Join the chat");
  await phone.getByLabel("Filter channels").fill(topic);
  await inspect(phone, "browse");
  const row = phone.locator("li", { has: phone.locator(`a[href="#/${flowers}"]`) });
  await row.getByRole("button", { name: /^Join/ }).click();
  await composer(phone).waitFor();

  // The room returns to the list of channels that has led to it.
  const back = phone.getByRole("link", { name: "Back to the list" });
  await back.click();
  await phone.locator(".list-pane:not([inert])").waitFor();
  await back.click();
  await phone.getByRole("button", { name: /Settings/ }).click();
  await phone.getByLabel("Your name").fill(unique("Dev Shah"));
  await click(phone, "Save");
  await phone.getByText("Saved").waitFor();
  await inspect(phone, "settings");
});

test("a link of another user asks before it switches", async (t) => {
  const { general, ann, cat } = await garden(t);
  const laptop = await ann.open(general);

  await laptop.goto(`${urls[0]}/chat/#sign-in=${await linkFor(cat.id)}`);
  await button(laptop, `Continue as ${cat.name}`).waitFor();
  await inspect(laptop, "switch");
  await click(laptop, `Stay signed in as ${ann.name}`);
  await composer(laptop).waitFor();
});

test("a member links a phone, and signs out everywhere", async (t) => {
  const { general, ann } = await garden(t);
  const laptop = await ann.open(general);
  await composer(laptop).fill("a draft");

  await laptop.getByRole("button", { name: /Settings/ }).click();
  await click(laptop, "Link a phone");
  const link = new URL(await laptop.getByLabel("Link for your other device").inputValue());
  await inspect(laptop, "link");
  const phone = await (await profile(t, PHONE)).newPage();
  await phone.goto(`${urls.at(-1)}/chat/${link.hash}`);
  await click(phone, `Continue as ${ann.name}`);
  await sidebar(phone, "general").waitFor();
  await laptop.getByText("Your other device is signed in").waitFor();
  await button(laptop, "Sign out everywhere").waitFor();
  await inspect(laptop, "settings");

  await click(laptop, "Sign out everywhere");
  await laptop.getByText("Sign out on all devices?").waitFor();
  await click(dialog(laptop), "Sign out");
  await phone.getByText("You have been signed out.").waitFor();
  await laptop.getByRole("heading", { name: "Sign in to chat" }).waitFor();
  const stored = () => laptop.evaluate(() => Object.entries(localStorage).flat());
  await eventually(async () => (await stored()).filter((text) => text.includes(ann.id)), []);
});
