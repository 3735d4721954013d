// What needs a browser in writing a message: its storage, its pictures, and the lists that complete a word.
import assert from "node:assert/strict";
import { test } from "node:test";
import { garden, unique } from "./garden.js";
import { act, button, channel, click, composer, dialog, eventually, go, inspect, message, say, texts, user } from "./support.js";

const attach = (page, ...files) => page.locator("input[type=file]").setInputFiles(files);

test("a draft, its file and an edit survive a change of room and a reload, and a second tab agrees", async (t) => {
  const { general, ann } = await garden(t);
  const laptop = await ann.open(general);
  await say(laptop, "a typo");
  await laptop.locator(".message[data-id]").waitFor();
  await composer(laptop).press("ArrowUp");
  await laptop.getByLabel("Edit message").fill("half corrected");
  await attach(laptop, { name: "plan.pdf", mimeType: "application/pdf", buffer: Buffer.alloc(200_000) });
  await button(laptop, "Remove plan.pdf").waitFor();
  await go(laptop, "~threads");
  await laptop.getByRole("heading", { name: "Threads" }).waitFor();
  await go(laptop, general);
  await composer(laptop).evaluate((input) => {
    input.value = "last words";
    input.dispatchEvent(new InputEvent("input"));
    location.reload();
  });
  await laptop.waitForEvent("load");

  await button(laptop, "Remove plan.pdf").waitFor();
  assert.equal(await laptop.getByLabel("Edit message").inputValue(), "half corrected");
  assert.equal(await composer(laptop).inputValue(), "last words");

  const second = await laptop.context().newPage();
  await second.goto(laptop.url());
  await click(second, "Save");
  await composer(second).fill("last words, and more");
  await eventually(() => composer(laptop).inputValue(), "last words, and more");
  await composer(laptop).press("Enter");
  await eventually(() => texts(second), ["half corrected", "last words, and more"]);
  assert.deepEqual([await composer(second).inputValue(), await second.locator(".chip").count()], ["", 0]);
});

test("pasted names, short names of emoji and channels work, and the picker searches", async (t) => {
  const { general, ann, ben } = await garden(t);
  const [outsider, title] = [unique("Dee Far"), unique("Seed swap ")];
  const [swap] = await Promise.all([channel(title, [ben.id]), user(outsider)]);
  const laptop = await ann.open(general);

  await composer(laptop).fill(`@${ben.name} and @${outsider} :smile: \`:smile: @${ben.name}\``);
  await click(laptop, "Send");
  await laptop.getByText(`${outsider} is not in #general, and was not notified.`).waitFor();
  await eventually(() => laptop.locator(".message .mention").allTextContents(), [`@${ben.name}`]);
  assert.deepEqual(await texts(laptop), [`@${ben.name} and @${outsider} 😄 :smile: @${ben.name}`]);

  await composer(laptop).pressSequentially(":seedl");
  await laptop.getByRole("option", { name: ":seedling:" }).waitFor();
  await laptop.keyboard.press("Enter");
  await laptop.keyboard.type(`#${title.slice(0, -1)}`);
  await laptop.getByRole("option", { name: title }).waitFor();
  await laptop.keyboard.press("Tab");
  await laptop.keyboard.press("Enter");
  const sent = message(laptop, `🌱 #${title}`);
  assert.equal(await sent.getByRole("link", { name: `#${title}` }).getAttribute("href"), `#/${swap}`);

  await laptop.locator(".message[data-id]").nth(1).waitFor();
  await act(sent, "React");
  await dialog(laptop).getByRole("searchbox").fill("flag norw");
  await button(dialog(laptop), "🇳🇴").waitFor();
  await inspect(laptop, "emoji-search");
  await laptop.keyboard.press("Enter");
  await button(sent, "🇳🇴 1").waitFor();
});

/** Runs in the page. Returns a PNG file with lines of text. */
async function screenshot() {
  const canvas = new OffscreenCanvas(720, 6_000);
  const context = canvas.getContext("2d");
  for (let top = 100; top < canvas.height; top += 100) context.fillText(`Line ${top}`, 10, top);
  return (await (await canvas.convertToBlob()).bytes()).toBase64();
}

test("a long screenshot keeps its size, and the viewer shows it in full", async (t) => {
  const { general, ben } = await garden(t);
  const phone = await ben.open(general);

  await attach(phone, { name: "long.png", mimeType: "image/png", buffer: Buffer.from(await phone.evaluate(screenshot), "base64") });
  await click(phone, "Send");
  await phone.locator(".message[data-id] .picture").click();
  const picture = dialog(phone).getByRole("img");
  await eventually(() => picture.evaluate((image) => [image.naturalWidth, image.naturalHeight]), [720, 6_000]);
  await click(dialog(phone), "Full size");
  await eventually(() => picture.evaluate((image) => [image.width, image.height]), [720, 6_000]);
  await inspect(phone, "full-size");
});
