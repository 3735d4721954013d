// The members of docs/community.md. CommunityPageIT passes the proxy's address, links.csv, and what the page's later commands printed.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright-core";

const { SITE, LINKS, PRINTED } = process.env;
const PATIENCE_MS = 60_000;

const executablePath = execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim();
const browser = await chromium.launch({ executablePath });
after(() => browser.close());

const links = (text) => text.match(/https:[^\s",]+#sign-in=[^\s",]+/g);
const mailedTo = (address) => links(LINKS.split("\n").find((row) => row.toLowerCase().includes(address)))[0];
const log = (page) => page.getByRole("log");

/** Caddy accepts connections a moment before it has a certificate. */
async function open(url) {
  const page = await browser.newPage({ locale: "en-US", ignoreHTTPSErrors: true });
  page.setDefaultTimeout(PATIENCE_MS);
  for (const deadline = performance.now() + PATIENCE_MS; ; await sleep(200)) {
    try {
      await page.goto(url);
      return page;
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}

async function enter(link, name) {
  const page = await open(link);
  await page.getByRole("button", { name: `Continue as ${name}` }).click();
  await page.getByRole("navigation").getByRole("link", { name: /^general/ }).click();
  return page;
}

test("two imported members read their history and chat", async () => {
  const ann = await enter(mailedTo("ann@example.com"), "Ann Lee");
  const cat = await enter(mailedTo("cat@example.com"), "Cat Diaz");
  await log(ann).locator(".message", { hasText: "Who has the keys?" }).getByText("Ben Roy").waitFor();

  const box = ann.getByRole("textbox", { name: "Message", exact: true });
  await box.fill("I have them");
  await box.press("Enter");
  await log(cat).locator(".message", { hasText: "I have them" }).getByText("Ann Lee").waitFor();
});

test("the later links admit a new member, a returning one and the operator", async () => {
  const [forNewMembers, forAnn] = links(PRINTED);
  await enter(forAnn, "Ann Lee");

  const newcomer = await open(forNewMembers);
  await newcomer.getByRole("textbox").fill("Dev Shah");
  await newcomer.getByRole("textbox").press("Enter");
  await newcomer.getByRole("heading", { name: "Browse channels" }).waitFor();
  await newcomer.getByText("general").first().waitFor();

  const operator = await open(/https:\S+#operator=\S+/.exec(PRINTED)[0]);
  await operator.getByRole("navigation", { name: "Views" }).getByRole("link", { name: /^Peers/ }).click();
  await operator.getByText("community-import").first().waitFor();
});

test("the host opens the chat, and tells browsers to insist on TLS", async () => {
  const page = await open(`${SITE}/`);
  assert.equal(page.url(), `${SITE}/chat/`);
  assert.match((await page.reload()).headers()["strict-transport-security"], /^max-age=\d+/);
});

test("an unauthenticated client can neither register nor administer", async () => {
  const page = await open(`${SITE}/chat/`);
  const codes = await page.evaluate(() =>
    Promise.all([fetch("/v1/peers", { method: "POST", body: '{"name":"eve"}' }), fetch("/v1/invites")].map(async (call) => (await (await call).json()).code)));
  assert.deepEqual(codes, ["INVITE_NEEDED", "OPERATOR_NEEDED"]);
});
