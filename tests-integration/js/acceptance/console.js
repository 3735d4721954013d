// The console of an unpacked release archive, at ROUTER_URL. tests-integration/acceptance/run starts this test.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { chromium } from "playwright-core";

/**
 * Opens the console in a new browser profile, and registers a name.
 * @param {import("playwright-core").Browser} browser
 * @param {string} name
 * @param {string[]} errors collects the page's uncaught exceptions
 * @returns {Promise<import("playwright-core").Page>}
 */
async function register(browser, name, errors) {
  const page = await browser.newPage({ locale: "en-US" });
  page.setDefaultTimeout(60_000);
  page.on("pageerror", (error) => errors.push(error.message));
  await page.goto(process.env.ROUTER_URL);
  await page.getByLabel("Name", { exact: true }).fill(name);
  await page.getByRole("button", { name: "Register", exact: true }).click();
  await page.getByRole("heading", { name: "Browse channels" }).waitFor();
  return page;
}

test("two users exchange a message in the console", async (t) => {
  const executablePath = execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
  const browser = await chromium.launch({ executablePath });
  t.after(() => browser.close());
  const errors = [];
  const [alice, bob] = await Promise.all([register(browser, "web-alice", errors), register(browser, "web-bob", errors)]);

  await alice.goto(`${process.env.ROUTER_URL}/#/chat/web-bob`);
  const composer = alice.getByRole("textbox", { name: "Message", exact: true });
  await composer.fill("hello from Chromium");
  await composer.press("Enter");
  await bob.locator('.sidebar a[href="#/chat/web-alice~web-bob"]').click();

  await bob.locator(".message .text").getByText("hello from Chromium").waitFor();
  await alice.locator(".message").getByRole("img", { name: "Read", exact: true }).waitFor();
  assert.deepEqual(errors, []);
});
