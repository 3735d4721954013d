// A page on another origin embeds one room.
import assert from "node:assert/strict";
import { test } from "node:test";
import { site } from "./site.js";
import { channel, click, composer, eventually, message, program, say, tokenOf, urls, user } from "./support.js";

test("ten lines embed a room, and the styles of the page and the element stay apart", async (t) => {
  const [dee, eli] = [await user("Dee"), await user("Eli")];
  const room = await channel("support", [dee, eli]);
  const lines = `<!doctype html>
    <style>* { color: red !important; font: italic 40px serif !important; letter-spacing: 5px } button, textarea, .message { display: none }</style>
    <p class="badge text">The shop</p>
    <peerlink-chat room="${room}" style="--peerlink-accent: rgb(0, 100, 0)"></peerlink-chat>
    <script type="module" src="${urls[0]}/chat/element.js"></script>
    <script>document.querySelector("peerlink-chat").token = async () => (await fetch("/token")).text();</script>`;
  assert.ok(lines.split("\n").length <= 10);
  const page = await site(t, lines, await tokenOf(dee));
  const other = await program(t, eli);

  await other.send(room, "How can we help?");
  await say(page, "My parcel is late");
  await other.send(room, "In a thread", { thread: 1 });
  await page.getByRole("link", { name: "1 reply" }).click();
  await message(page.locator(".thread"), "In a thread").waitFor();
  await composer(page).fill("draft");

  const style = (locator, ...names) => locator.evaluate((element, list) => list.map((name) => getComputedStyle(element)[name]), names);
  assert.deepEqual(await style(message(page, "My parcel is late").locator(".text"), "color", "fontSize", "fontStyle", "letterSpacing"), ["rgb(27, 29, 38)", "15px", "normal", "normal"]);
  assert.deepEqual(await style(page.locator(".room .send"), "backgroundColor"), ["rgb(0, 100, 0)"]);
  assert.deepEqual(await style(page.getByText("The shop"), "backgroundColor", "marginTop"), ["rgba(0, 0, 0, 0)", "40px"]);
  assert.equal(await page.getByRole("navigation").count(), 0);
  assert.deepEqual([new URL(page.url()).hash, await page.title()], ["", ""]);
});

test("the page's functions send, upload and open", async (t) => {
  const fay = await user("Fay");
  const room = await channel("orders", [fay]);
  const self = await program(t, fay);
  await self.send(room, new Uint8Array([0, 255]), { headers: { filename: "invoice.bin" } });
  const page = await site(t, `<peerlink-chat room="${room}"></peerlink-chat><script type="module" src="${urls[0]}/chat/element.js"></script>`, await tokenOf(fay));
  await page.exposeFunction("post", async ({ to, text, ...options }) => (text.includes("spam") ? null : { id: (await self.send(to, text, options)).id }));
  await page.evaluate(() =>
    Object.assign(document.querySelector("peerlink-chat"), {
      token: async () => (await fetch("/token")).text(),
      send: async ({ to, text, contentType, idempotencyKey }) => (await window.post({ to, text, contentType, idempotencyKey })) ?? new Response("Please be kind.", { status: 422 }),
      upload: (file) => `https://files.example.com/${file.size}`,
      openFile: ({ name, bytes }) => (window.opened = `${name} ${bytes}`),
    }),
  );

  await page.getByRole("button", { name: /invoice.bin/ }).click();
  await eventually(() => page.evaluate(() => window.opened), "invoice.bin 0,255");
  await page.locator("input[type=file]").setInputFiles({ name: "big [1].zip", mimeType: "application/zip", buffer: Buffer.alloc(1_000_000) });
  await click(page, "Send");
  assert.equal(await page.locator(".message[data-id]").getByRole("link", { name: "big [1].zip" }).getAttribute("href"), "https://files.example.com/1000000");
  await say(page, "spam");
  await page.getByText("Not sent. Please be kind.").waitFor();
});
