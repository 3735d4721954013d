// Drives the app in Chromium.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import axe from "axe-core";
import { chromium } from "playwright-core";
import { linkFor, PATIENCE_MS, urls } from "./api.js";

export * from "./api.js";
export const PHONE = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };

const executablePath = execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
export const browser = await chromium.launch({ executablePath, args: ["--enable-precise-memory-info", "--js-flags=--expose-gc"] });
after(() => browser.close());

/** Opens a new browser profile. The test fails if a script throws or opens a dialog, or if the browser refuses something. */
export async function profile(t, options) {
  const context = await browser.newContext({ locale: "en-US", viewport: { width: 1280, height: 800 }, ...options });
  context.setDefaultTimeout(PATIENCE_MS);
  const errors = [];
  context.on("weberror", (failure) => errors.push(failure.error().stack));
  context.on("dialog", (dialog) => errors.push(`a script opened a dialog: ${dialog.message()}`));
  context.on("console", (line) => line.type() === "error" && !/^(Failed to load resource|WebSocket connection to|Chrome currently does not support the Push API in incognito mode)/.test(line.text()) && errors.push(`${line.text()} (${line.location().url}:${line.location().lineNumber})`));
  t.after(async () => {
    await context.close();
    assert.deepEqual(errors, []);
  });
  return context;
}

/** Signs a user in with a link. */
export async function enter(context, name, url = urls[0]) {
  const page = await context.newPage();
  await page.goto(`${url}/chat/#sign-in=${await linkFor(name)}`);
  await page.getByRole("button", { name: /^Continue as/ }).click();
  await page.locator(".layout").waitFor();
  return page;
}

export const button = (scope, name) => scope.getByRole("button", { name, exact: true });
export const click = (scope, name) => button(scope, name).click();
export const dialog = (page) => page.getByRole("dialog").last();
export const sidebar = (page, name) => page.getByRole("navigation").getByRole("link", { name: new RegExp(`^(online )?${name}`) });
export const message = (scope, text) => scope.locator(".message", { has: (scope.page?.() ?? scope).locator(".text", { hasText: text }) });
export const texts = (scope) => scope.locator(".message .text").allTextContents();
export const composer = (page, name = "Message") => page.getByRole("textbox", { name, exact: true });
export const go = (page, path) => page.evaluate((hash) => (location.hash = hash), `#/${path}`);

export async function say(page, text, name = "Message") {
  // A dialog closes a moment after its click. Until then the page is inert, which `fill` does not wait for.
  await page.locator("dialog[open]").first().waitFor({ state: "detached" });
  await composer(page, name).fill(text);
  await click(page.locator(name === "Reply" ? ".thread" : ".room"), "Send");
}

/** Chooses one of a message's actions, or with `item` an entry of its menu. */
export async function act(row, action, item) {
  await row.locator(".gutter").click();
  await click(row, action);
  if (item) await click(dialog(row.page()), item);
}

/** Saves a screenshot if the variable SCREENSHOTS names a directory, and checks the view's accessibility and words. */
export async function inspect(page, name) {
  await page.waitForFunction(() => ![...document.querySelector("peerlink-chat").shadowRoot.querySelectorAll(".loading")].some((each) => each.checkVisibility()));
  const faults = [];
  for (const colorScheme of ["dark", "light"]) {
    await page.emulateMedia({ colorScheme });
    if (process.env.SCREENSHOTS) await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}-${page.viewportSize().width}-${colorScheme}.png` });
    if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
    const { violations } = await page.evaluate((runOnly) => window.axe.run({ resultTypes: ["violations"], preload: false, runOnly }), colorScheme === "dark" ? ["color-contrast"] : undefined);
    const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
    faults.push(...serious.flatMap(({ id, nodes }) => nodes.map((node) => `${colorScheme} ${id}: ${node.html} ${node.failureSummary}`)));
  }
  assert.deepEqual(faults, [], name);
  const root = page.locator(".root");
  assert.doesNotMatch(await root.innerText(), /\b(peer|router|issuer|cluster)s?\b|\b[A-Z]+_[A-Z]+\b/, name);
  assert.equal(await root.evaluate((element) => element.scrollWidth > element.clientWidth), false, `${name} is wider than the screen`);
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
