import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Account } from "../../src/model/account.ts";
import { Site } from "../../src/model/connection.ts";
import { refusal, serve, settle, URLS } from "../support/session.ts";
import { FakeTab } from "../support/tab.ts";

const KEY = "peerlink.chat.account";
const HOME = { history: "h1", issuers: ["club"] };

/** Returns an account whose token the routers refuse. They belong to the cluster with this history. */
function refusedBy(t: TestContext, history: string) {
  serve(t, {
    "GET /v1/info": { urls: [] },
    "GET /v1/sign-in-methods": { history, issuers: [{ issuer: "club" }] },
    "GET /v1/me": refusal(401, "BAD_TOKEN"),
  });
  localStorage.setItem(KEY, JSON.stringify({ name: "me", token: "plk_old", home: HOME }));
  return new Account(new Site(URLS), new FakeTab());
}

test("a sign-in link leaves the address at once, and waits for the click", async (t) => {
  const requests = serve(t, {});
  const tab = new FakeTab("#sign-in=plsi_secret");

  const account = new Account(new Site(URLS), tab);
  await settle();

  assert.deepEqual(
    [account.link?.secret, tab.entries, requests],
    ["plsi_secret", ["https://chat.example.com/chat/"], ["POST /v1/sign-ins/cookie"]],
  );
});

test("a sign-in that its own cluster has ended is forgotten", async (t) => {
  const account = refusedBy(t, HOME.history);

  await account.refused("plk_old", "ended");

  assert.deepEqual([localStorage.getItem(KEY), account.error], [null, "ended"]);
});

test("a sign-in that another cluster refuses is kept", async (t) => {
  const account = refusedBy(t, "another");

  await account.refused("plk_old", "ended");

  assert.deepEqual([account.credential?.token, account.isStranded], ["plk_old", true]);
});

test("a browser that has deleted its storage continues the cookie's sign-in", async (t) => {
  serve(t, { "POST /v1/sign-ins/cookie": { name: "me", token: "plk_kept" } });

  const account = new Account(new Site(URLS), new FakeTab());
  await settle();

  assert.deepEqual([account.credential?.token, account.restoring], ["plk_kept", false]);
});

test("a pasted link is found inside other text", (t) => {
  serve(t, {});
  const account = new Account(new Site(URLS), new FakeTab());
  const secret = `pll_club.ann_${"0a".repeat(20)}`;

  account.pasteLink(`Open <https://chat.example.com/chat/#sign-in=${secret}>.`);

  assert.equal(account.link?.secret, secret);
  assert.throws(() => account.pasteLink("https://chat.example.com/chat/"), /not a sign-in link/);
});
