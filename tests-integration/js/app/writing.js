import assert from "node:assert/strict";
import { test } from "node:test";
import { garden } from "./garden.js";
import { act, button, click, composer, dialog, eventually, inspect, message, say, sidebar, texts } from "./support.js";

test("a member writes Markdown, mentions another, and keeps her draft", async (t) => {
  const { general, ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(general), ben.open("")]);

  await composer(laptop).pressSequentially("Welcome, @okr");
  await laptop.getByRole("option", { name: ben.name }).waitFor();
  await inspect(laptop, "completion");
  await laptop.keyboard.press("Enter");
  await laptop.keyboard.type("to **the** garden");
  await sidebar(laptop, "Threads").click();
  await sidebar(laptop, "general").getByRole("img", { name: "Draft" }).waitFor();
  await laptop.goBack();
  await laptop.reload();
  await eventually(() => composer(laptop).inputValue(), `Welcome, @${ben.name} to **the** garden`);
  await composer(laptop).dispatchEvent("keydown", { key: "Enter", isComposing: true });
  assert.equal(await laptop.locator(".message").count(), 0);
  await composer(laptop).press("Enter");
  await laptop.locator(".message strong", { hasText: "the" }).waitFor();
  await laptop.keyboard.type("```js\nwater(3)\n```\n");
  await laptop.locator(".message pre", { hasText: "water(3)" }).waitFor();

  await sidebar(phone, "general 1 unread mentions").waitFor();
  await eventually(() => phone.title(), "(1) Chat");
  await inspect(phone, "list");
  await sidebar(phone, "Mentions 1").click();
  await phone.locator(".card", { hasText: "New" }).waitFor();
  await inspect(phone, "mentions");
  await phone.locator(".card .text").click();
  await phone.locator(".message.target .mention.me", { hasText: `@${ben.name}` }).waitFor();
  await eventually(() => phone.title(), "#general · Chat");
});

test("members react, quote, edit and delete", async (t) => {
  const { general, ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(general), ben.open(general)]);
  await say(laptop, "```js\nwater(3)\n```");

  await act(message(phone, "water(3)"), "React");
  await button(dialog(phone), "🎉").waitFor();
  await inspect(phone, "emoji");
  await click(dialog(phone), "🎉");
  await button(message(laptop, "water(3)"), "🎉 1").click();
  await button(message(phone, "water(3)"), "🎉 2").waitFor();
  await act(message(phone, "water(3)"), "Quote");
  await say(phone, "Only three?");
  await message(laptop, "Only three?")
    .locator(".quotation", { hasText: `${ann.name} water(3)` })
    .waitFor();

  await say(laptop, "a typo");
  await laptop.locator(".message[data-id]", { hasText: "a typo" }).waitFor();
  await composer(laptop).press("ArrowUp");
  await laptop.getByLabel("Edit message").fill("Three is plenty");
  await laptop.keyboard.press("Enter");
  await message(phone, "Three is plenty").getByText("edited").waitFor();
  await say(phone, "oops");
  await message(laptop, "oops").waitFor();
  await act(message(phone, "oops"), "More actions", "Delete");
  await phone.getByText("Delete this message?").waitFor();
  await click(dialog(phone), "Delete");
  await message(laptop, "oops").waitFor({ state: "detached" });
  await inspect(laptop, "room");
  await inspect(phone, "room");
});

/** Runs in the page. */
async function pasteLargePicture(input) {
  const canvas = new OffscreenCanvas(1_500, 1_000);
  const noise = new ImageData(1_500, 1_000);
  noise.data.forEach((_, index) => (noise.data[index] = index % 4 === 3 ? 255 : Math.random() * 255));
  canvas.getContext("2d").putImageData(noise, 0, 0);
  const clipboardData = new DataTransfer();
  clipboardData.items.add(new File([await canvas.convertToBlob()], "beds.png", { type: "image/png" }));
  input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}

test("a large picture is scaled down, and a large file is refused", async (t) => {
  const { general, ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(general), ben.open(general)]);

  await composer(laptop).evaluate(pasteLargePicture);
  await laptop.locator(".chip", { hasText: /beds.webp.*Reduced to \d+ × \d+ pixels/ }).waitFor();
  await composer(laptop).press("Enter");
  const picture = button(phone, "Picture: beds.webp");
  await eventually(() => picture.locator("img").evaluate((image) => image.naturalWidth > 200), true);
  await picture.click();
  await dialog(phone).getByRole("img", { name: "beds.webp" }).waitFor();
  await inspect(phone, "picture");
  await click(dialog(phone), "Close");

  await phone.locator("input[type=file]").setInputFiles({ name: "plan.pdf", mimeType: "application/pdf", buffer: Buffer.alloc(300_000) });
  await phone.getByText("plan.pdf is larger than 262 kB. Share a link to it instead.").waitFor();
  await inspect(phone, "refused-file");
});

test("a thread opens beside its room, and has a badge and an address", async (t) => {
  const { general, ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(general), ben.open(general)]);
  const [room, thread] = [laptop.locator(".room"), laptop.locator(".thread")];
  await say(laptop, "Welcome");

  await act(message(phone, "Welcome"), "Reply in thread");
  await say(phone, "Glad to be here", "Reply");
  await sidebar(laptop, "Threads 1").click();
  await inspect(laptop, "threads");
  await laptop.locator(".card", { hasText: "Glad to be here" }).click();
  await eventually(() => texts(thread), ["Welcome", "Glad to be here"]);
  await room.getByRole("link", { name: "1 reply", exact: true }).waitFor();
  assert.equal(await message(room, "Glad to be here").count(), 0);
  await inspect(laptop, "thread");
  await inspect(phone, "thread");

  await act(message(thread, "Glad to be here"), "More actions", "Copy link");
  await laptop.getByText("Link copied").waitFor();
  const address = await laptop.evaluate(() => navigator.clipboard.readText());
  await laptop.goBack();
  await laptop.getByRole("heading", { name: "Threads" }).waitFor();
  await laptop.goto(address);
  await thread.locator(".message.target", { hasText: "Glad to be here" }).waitFor();
});
