// Drives Firefox or WebKit, which Playwright cannot do in Debian's builds. WEBDRIVER_URL is the driver's address.
import { Builder } from "selenium-webdriver";
import { linkFor, PATIENCE_MS, urls } from "./api.js";

/** Runs in the page. */
function findInApp(selector, text) {
  const candidates = document.querySelector("peerlink-chat")?.shadowRoot?.querySelectorAll(selector) ?? [];
  return [...candidates].find((element) => element.textContent.includes(text)) ?? null;
}

/** Starts the browser, and signs a user in. `prefs` are Firefox's. */
export async function signedIn(t, user, prefs = {}) {
  const capabilities = {
    firefox: { browserName: "firefox", "moz:firefoxOptions": { args: ["-headless"], prefs } },
    webkit: { browserName: "MiniBrowser" },
  };
  const driver = await new Builder().usingServer(process.env.WEBDRIVER_URL).withCapabilities(capabilities[process.env.BROWSER]).build();
  t.after(() => driver.quit());
  const find = (selector, text = "") => driver.wait(() => driver.executeScript(findInApp, selector, text), PATIENCE_MS, `no ${selector} with "${text}"`);
  await driver.get(`${urls[0]}/chat/#sign-in=${await linkFor(user)}`);
  await (await find("button", "Continue as")).click();
  await find(".layout");
  return { driver, find };
}
