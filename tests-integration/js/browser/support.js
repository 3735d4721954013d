// Chromium and real routers. ConsoleIT passes the routers' URLs, the leader's first, and an operator token in the environment.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright-core";
import { connect, HttpApi } from "../../../client/js/src/index.js";

export const urls = process.env.ROUTER_URLS.split(" ");
export const operatorToken = process.env.OPERATOR_TOKEN;
const PATIENCE_MS = 60_000;

const executablePath = execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
const browser = await chromium.launch({ executablePath });
after(() => browser.close());

/**
 * Opens the console in a new browser profile. The test fails if the browser's console shows an error, other than a failed request that
 * matches `expected`.
 */
export async function open(t, { url = urls[0], path = "", expected = /$^/, failOnWarnings = false, ...profile } = {}) {
  const context = await browser.newContext({ locale: "en-US", viewport: { width: 1280, height: 800 }, ...profile });
  context.setDefaultTimeout(PATIENCE_MS);
  const errors = [];
  context.on("weberror", (failure) => errors.push(failure.error().stack));
  context.on("dialog", (dialog) => errors.push(`a script opened a dialog: ${dialog.message()}`));
  context.on("console", (message) => {
    const line = `${message.text()} ${message.location().url}`;
    const network = /^(Failed to load resource|WebSocket connection to)/.test(line);
    // Any router answers with 503 during an election, which a busy machine can cause at any time. 410 tells a timeline to reload.
    if (failOnWarnings && message.type() === "warning" && !network) errors.push(line);
    // The chat asks whether a name that is not in its list is a group's.
    const isUsual = /status of (503|410)|status of 404.*\/v1\/groups\/[^/]+$/.test(line);
    if (message.type() === "error" && !(network && (expected.test(line) || isUsual))) errors.push(line);
  });
  t.after(async () => {
    await context.close();
    // A test that has already failed does not report the failure of this hook.
    errors.forEach((error) => console.error(`in the browser: ${error}`));
    assert.deepEqual(errors, []);
  });
  const page = await context.newPage();
  await page.goto(`${url}/${path}`);
  return page;
}

export const openAsOperator = (t, options) => open(t, { path: `#operator=${operatorToken}`, ...options });

/** Registers a name in the browser. */
export async function register(t, name, options) {
  const page = await open(t, options);
  await page.getByLabel("Name", { exact: true }).fill(name);
  await click(page, "Register");
  await page.getByRole("heading", { name: "Browse channels" }).waitFor();
  return page;
}

export async function signIn(page, token) {
  await click(page, "With a token");
  await page.getByLabel("API token or JWT").fill(token);
  await click(page, "Sign in");
}

export async function newToken(name) {
  return (await new HttpApi({ url: urls }).register(name)).token;
}

/** A peer outside the browser. */
export async function program(t, name, token) {
  const client = await connect({ url: urls, token: token ?? (await newToken(name)), onError: () => {} });
  t.after(() => client.close());
  return client;
}

export const button = (scope, name) => scope.getByRole("button", { name, exact: true });
export const click = (scope, name) => button(scope, name).click();
export const dialog = (page) => page.getByRole("dialog").last();
export const view = (page, name) => page.getByRole("navigation", { name: "Views" }).getByRole("link", { name: new RegExp(`^${name}`) }).click();
export const account = (page, name) => page.locator("button.me", { hasText: name });
/** The address of a direct conversation has both names. */
export const conversation = (page, name) => page.locator(`.sidebar a.item:is([href="#/chat/${name}"], [href^="#/chat/${name}~"], [href$="~${name}"]:not([href^="#/chat/~"]))`);
export const unread = (page, name, count) => conversation(page, name).locator(".badge", { hasText: new RegExp(`^${count} unread`) }).waitFor();
export const message = (page, text) => page.locator(".message[data-id]", { has: page.locator(".text").getByText(text, { exact: true }) });
export const ticks = (page, text, state) => message(page, text).getByRole("img", { name: state, exact: true }).waitFor();
export const texts = (page) => page.locator(".message .text").allTextContents();
export const composer = (page) => page.getByRole("textbox", { name: "Message", exact: true });

/** Opens the conversation with this exact name. */
export async function startChat(page, name) {
  await page.getByRole("button", { name: /^Jump to/ }).click();
  await page.getByRole("combobox", { name: "Jump to" }).fill(name);
  await page.getByRole("option").filter({ has: page.getByText(name, { exact: true }), hasNotText: "Search messages" }).click();
  await page.getByRole("heading", { level: 1, name }).waitFor();
}

/** @param {string[]} settings the labels of the boxes to check */
export async function createGroup(page, name, ...settings) {
  await click(page, "Create a group");
  await page.getByLabel("Group name").fill(name);
  for (const setting of settings) await page.getByRole("checkbox", { name: new RegExp(`^${setting}`) }).check();
  await click(dialog(page), "Create");
  await page.getByRole("heading", { level: 1, name }).waitFor();
}

/** Selects one of a message's buttons, which appear under the pointer, and then an item of the menu that it opens. */
export async function act(page, text, name, item) {
  await message(page, text).hover();
  await click(message(page, text), name);
  if (item) await click(dialog(page), item);
}

/** Selects an item in the menu of the open conversation, once the page knows the user's role there. */
export async function choose(page, item) {
  await eventually(async () => {
    if (await page.getByRole("dialog", { name: "Options" }).isVisible()) await page.keyboard.press("Escape");
    await page.getByRole("dialog", { name: "Options" }).waitFor({ state: "detached" });
    await click(page, "Options");
    await page.getByRole("dialog", { name: "Options" }).waitFor();
    return button(dialog(page), item).isVisible();
  }, true);
  await click(dialog(page), item);
}

export async function say(page, text) {
  // A dialog closes a moment after its click. Until then the page is inert, which `fill` does not wait for.
  await page.locator("dialog[open]").first().waitFor({ state: "detached" });
  await composer(page).fill(text);
  await composer(page).press("Enter");
}

/**
 * Checks two accessibility rules on the page, or on its open dialog. The headings start at the top level and skip none, and the label of a
 * control contains the control's visible text.
 * @param {import("playwright-core").Page} page
 */
export async function assertAccessible(page) {
  const faults = await page.locator("dialog[open], main").last().evaluate((scope) => {
    const root = scope.querySelector(".chat")?.shadowRoot ?? scope;
    const visible = (selector) => [...root.querySelectorAll(selector)].filter((element) => element.checkVisibility());
    const plain = (text) => text.toLowerCase().replace(/\s+/g, " ").trim();
    const top = scope.localName === "dialog" ? 2 : 1;
    const headings = visible("h1, h2, h3, h4, h5, h6").map(({ localName, textContent }) => ({ level: Number(localName[1]), textContent }));
    return [
      ...(headings.some(({ level }) => level === top) ? [] : [`no h${top}`]),
      ...headings.filter(({ level }, index) => level > (headings[index - 1]?.level ?? top) + 1).map((each) => `a level is skipped: ${each.textContent}`),
      ...visible("button[aria-label], a[aria-label]")
        .filter((control) => !plain(control.ariaLabel).includes(plain(control.innerText)))
        .map((control) => `the label lacks the visible text: ${control.ariaLabel}`),
    ];
  });
  assert.deepEqual(faults, [], page.url());
}

/** Waits until `read` returns the expected value. */
export async function eventually(read, expected) {
  const deadline = performance.now() + PATIENCE_MS;
  for (;;) {
    try {
      return assert.deepEqual(await read(), expected);
    } catch (error) {
      if (performance.now() > deadline) throw error;
      await sleep(100);
    }
  }
}
