// Signs in and sends a message in Firefox or WebKit, which Playwright cannot drive in Debian's builds. WEBDRIVER_URL is the driver's address.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Builder, Key } from "selenium-webdriver";
import { channel, linkFor, PATIENCE_MS, program, urls, user } from "./api.js";

const CAPABILITIES = {
  firefox: { browserName: "firefox", "moz:firefoxOptions": { args: ["-headless"] } },
  webkit: { browserName: "MiniBrowser" },
};

/** Runs in the page. */
function findInApp(selector, text) {
  const candidates = document.querySelector("peerlink-chat")?.shadowRoot?.querySelectorAll(selector) ?? [];
  return [...candidates].find((element) => element.textContent.includes(text)) ?? null;
}

test(`a member signs in and chats in ${process.env.BROWSER}`, async (t) => {
  const [ann, cat] = [await user("Ann Lee"), await user("Cat Diaz")];
  const general = await channel("general", [ann, cat]);
  const driver = await new Builder().usingServer(process.env.WEBDRIVER_URL).withCapabilities(CAPABILITIES[process.env.BROWSER]).build();
  t.after(() => driver.quit());
  const find = (selector, text = "") => driver.wait(() => driver.executeScript(findInApp, selector, text), PATIENCE_MS, `no ${selector} with "${text}"`);

  await driver.get(`${urls[0]}/chat/#sign-in=${await linkFor(ann)}`);
  await (await find("button", "Continue as Ann Lee")).click();
  await find(".layout");
  await driver.get(`${urls[0]}/chat/#/${general}`);
  await (await find(".room textarea")).sendKeys("Who waters **today**?", Key.ENTER);
  const sent = await find(".message[data-id]", "Who waters today?");
  assert.equal(await sent.getAttribute("data-id"), `${general}/1`);

  await (await program(t, cat)).send(general, "I do");
  await find(".message", "I do");
  await driver.navigate().refresh();
  await find(".message strong", "today");
});
