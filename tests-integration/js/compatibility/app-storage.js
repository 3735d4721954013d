// Saves what the chat app keeps in a browser, or opens the app with such a file. StoredCommunityData describes the community.
// Usage: app-storage.js save|open URL FILE. For "save", the variable LINK has the secret of Ann's sign-in link.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

const [command, url, file] = process.argv.slice(2);
const PATIENCE_MS = 120_000;

const executablePath = execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
const browser = await chromium.launch({ executablePath });
after(() => browser.close());

const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const composer = (page) => page.getByRole("textbox", { name: "Message", exact: true });
const room = (page, name) => page.getByRole("navigation").getByRole("link", { name: new RegExp(`^${name}`) });
const message = (page, text) => page.locator(".message", { hasText: text });

async function open(stored, fragment = "") {
  const storageState = { cookies: [], origins: [{ ...stored, origin: url }] };
  const context = await browser.newContext({ locale: "en-US", viewport: { width: 1280, height: 800 }, storageState });
  context.setDefaultTimeout(PATIENCE_MS);
  const page = await context.newPage();
  await page.goto(`${url}/chat/${fragment}`);
  return page;
}

async function openEmojiPicker(page) {
  await message(page, "Picnic?").locator(".gutter").click();
  await button(message(page, "Picnic?"), "React").click();
  return page.getByRole("dialog").last();
}

async function save() {
  const page = await open({ localStorage: [] }, `#sign-in=${process.env.LINK}`);
  await button(page, "Continue as Ann Lee").click();
  await room(page, "square").click();
  await message(page, "Picnic?").waitFor();
  await composer(page).evaluate(async (input) => {
    const canvas = new OffscreenCanvas(300, 200);
    canvas.getContext("2d").fillRect(50, 50, 200, 100);
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([await canvas.convertToBlob({ type: "image/jpeg" })], "beds.jpg", { type: "image/jpeg" }));
    input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await button(page, "Remove beds.webp").waitFor();
  await composer(page).press("Enter");
  await button(page, "Picture: beds.webp").waitFor();
  await button(await openEmojiPicker(page), "🌱").click();
  await button(message(page, "Picnic?"), "🌱 1").waitFor();
  await composer(page).fill("an unfinished thought");

  await page.getByRole("navigation").getByRole("button", { name: /Settings/ }).click();
  await button(page, "Dark").click();
  await page.keyboard.press("Escape");

  await room(page, "garden").click();
  await message(page, "The plan").waitFor();
  await page.context().setOffline(true);
  await page.getByText("Reconnecting").waitFor();
  await composer(page).fill("written offline");
  await composer(page).press("Enter");
  await message(page, "written offline").waitFor();
  // The local storage has a copy until the database has committed it.
  await page.waitForFunction(() => !Object.keys(localStorage).some((key) => key.includes("/unsent.")));
  const { origins } = await page.context().storageState({ indexedDB: true });
  writeFileSync(file, JSON.stringify(origins[0], null, 2));
}

async function check() {
  // An unsent message is repeated for only 23 hours, so it gets the present time.
  const saved = JSON.parse(readFileSync(file, "utf8").replace(/(?<="at\\*": ?)\d+/g, String(Date.now())));
  // Version 0.8.0 used only the local storage.
  const stored = Array.isArray(saved) ? { localStorage: saved } : saved;
  const page = await open(stored);
  // The app opens the last room of the signed-in user.
  await message(page, "The plan").waitFor();
  assert.equal(await page.locator(".root").getAttribute("data-theme"), "dark");

  const { token } = JSON.parse(stored.localStorage.find(({ name }) => name === "peerlink.chat.account").value);
  const history = `${url}/v1/conversations/garden/messages`;
  let sent = [];
  for (const deadline = performance.now() + PATIENCE_MS; sent.length === 0 && performance.now() < deadline; await page.waitForTimeout(100)) {
    const { messages } = await (await fetch(history, { headers: { Authorization: `Bearer ${token}` } })).json();
    sent = messages.filter(({ text }) => text === "written offline");
  }
  assert.equal(sent.length, 1);

  await room(page, "square").click();
  await button(page, "Picture: beds.webp").locator("img").evaluate((image) => image.decode());
  assert.equal(await composer(page).inputValue(), "an unfinished thought");
  assert.equal(await (await openEmojiPicker(page)).getByRole("button").first().textContent(), "🌱");
}

test("the browser keeps a sign-in, a theme, the last room, a draft, an unsent message and the recent emoji", command === "save" ? save : check);
