import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Account } from "../../src/model/account.ts";
import { AccountConnection } from "../../src/model/account-connection.ts";
import { Site } from "../../src/model/connection.ts";
import { inPlainWords } from "../../src/model/words.ts";
import { FakeRouter } from "../support/router.ts";
import { URLS } from "../support/session.ts";
import { FakeTab } from "../support/tab.ts";

const ANN = "ann-phone";
/** `forgetUser` deletes it together with the drafts. */
const ANNS_DATA = "peerlink.chat.ann/last-room";

const tracesOf = (user: string) => Object.entries(localStorage).filter((entry) => entry.join().includes(user));

function openTab(router: FakeRouter, fragment = "") {
  const site = new Site(URLS);
  const tab = new FakeTab(fragment);
  const account = new Account(site, tab);
  const connection = new AccountConnection(site, account, tab);
  router.closeAfter(() => [account, connection].forEach((each) => each.close()));
  const sessionOf = (user: string) =>
    router.until(() => connection.current?.session?.name === user && connection.current.session);
  const openLink = (secret: string) => {
    tab.visit(`#sign-in=${secret}`, "push");
    return account.judgeLink();
  };
  const switchTo = async (user: string) => {
    router.links.set("new", user);
    await openLink("new");
    await account.redeemLink();
    return sessionOf(user);
  };
  return { tab, account, connection, sessionOf, openLink, switchTo };
}

/** Returns a tab in which Ann is connected. */
async function annsTab(t: TestContext, fragment = "") {
  const router = new FakeRouter(t);
  const credential = { name: "ann", token: ANN, home: { history: "1", issuers: ["club"] } };
  localStorage.setItem("peerlink.chat.account", JSON.stringify(credential));
  localStorage.setItem(ANNS_DATA, '"books"');
  const app = openTab(router, fragment);
  return { ...app, router, session: await app.sessionOf("ann") };
}

test("a sign-out works offline, and reaches the routers later", async (t) => {
  const { router, account, connection } = await annsTab(t);
  router.isReachable = false;

  account.signOut();
  await router.pass(5_000);

  assert.deepEqual([connection.current, tracesOf("ann")], [undefined, []]);
  router.isReachable = true;
  await router.until(() => router.refusals.has(ANN));
});

test("the provider asks who it is after a sign-out or an earlier attempt, and not on a first visit", async (t) => {
  const { router, account } = await annsTab(t);
  Object.assign(globalThis, { location: new URL("https://chat.example.com/chat/") });
  t.after(() => Reflect.deleteProperty(globalThis, "location"));
  const prompt = async () => {
    const { account, tab } = openTab(router);
    await account.startWithProvider("club");
    return tab.url.searchParams.get("prompt");
  };

  account.signOut();
  assert.equal(await prompt(), "login");

  localStorage.clear();
  assert.deepEqual([await prompt(), await prompt()], [null, "login"]);
});

test("neither another tab nor Back shows the previous user's route", async (t) => {
  const { router, tab, session, switchTo } = await annsTab(t, "#/divorce");
  session.navigation.go({ view: "search", query: "lawyer" });
  const second = openTab(router, "#/~search?q=custody");
  await second.sessionOf("ann");

  const ben = await switchTo("ben");
  second.tab.storageChanged();

  assert.deepEqual([(await second.sessionOf("ben")).navigation.route, second.tab.url.hash], [{}, ""]);
  while (tab.entries.length > 1) {
    tab.back();
    assert.deepEqual([ben.navigation.route, tab.url.hash], [{}, ""]);
  }
});

test("a link to a message outlasts a sign-in that had ended", async (t) => {
  const { router, connection } = await annsTab(t);
  connection.close();
  router.refuse(ANN);

  const { account, tab } = openTab(router, "#/books?at=7");
  await router.until(() => !account.credential);

  assert.equal(tab.url.hash, "#/books?at=7");
});

test("a switch by link deletes the previous user's data, and ends that sign-in", async (t) => {
  const { router, switchTo } = await annsTab(t);

  await switchTo("ben");

  await router.until(() => router.refusals.has(ANN) && tracesOf("ann").length === 0);
});

test("the data of an ended sign-in waits for its user, and goes when another signs in", async (t) => {
  const { router, account, switchTo } = await annsTab(t);
  const end = async (token: string) => {
    router.refuse(token);
    await router.until(() => !account.credential);
    await router.pass(2_000);
  };

  await end(ANN);
  await switchTo("ann");
  await router.pass(1_000);
  await end("ann-new");
  assert.ok(localStorage.getItem(ANNS_DATA));

  await switchTo("ben");
  await router.until(() => tracesOf("ann").length === 0);
});

test("a new link is offered on a device whose sign-in has ended", async (t) => {
  const { router, account, openLink } = await annsTab(t);
  router.refusals.set(ANN, { code: "BAD_TOKEN" });
  router.links.set("new", "ann");

  const offer = await openLink("new");

  assert.deepEqual([offer?.name, offer?.current, account.link?.secret], ["ann", undefined, "new"]);
});

test("a member who opens an invitation, a used link or an own link stays in the chat", async (t) => {
  const { router, account, openLink } = await annsTab(t);
  router.links.set("invitation", null).set("own", "ann");

  for (const secret of ["invitation", "used", "own"]) {
    assert.deepEqual([await openLink(secret), account.link, account.credential?.token], [undefined, undefined, ANN]);
  }
  router.refuse(ANN, { code: "SUSPENDED" });
  assert.equal(await openLink("invitation"), undefined);
});

test("a used link is an error for a visitor", async (t) => {
  const { openLink } = openTab(new FakeRouter(t));

  await assert.rejects(openLink("used"), { code: "BAD_SIGN_IN" });
});

test("the chat returns by itself when a suspension ends", async (t) => {
  const { router, connection, sessionOf } = await annsTab(t, "#/books");

  router.refuse(ANN, { code: "SUSPENDED" });
  await router.pass(30_000);
  assert.match(inPlainWords(connection.current?.error), /suspended/);
  router.refusals.clear();

  assert.equal((await sessionOf("ann")).navigation.route.room, "books");
});

test("the chat returns by itself after a restore from a backup", async (t) => {
  const { router, session, sessionOf } = await annsTab(t);

  router.epoch++;
  router.sockets.forEach((socket) => socket.onclose());
  await router.until(() => session.isClosed);

  assert.notEqual(await sessionOf("ann"), session);
});

test("an erased user is told so, and leaves no data", async (t) => {
  const { router, account } = await annsTab(t);

  router.refuse(ANN, { code: "BAD_TOKEN", erased: true });

  assert.match(inPlainWords(await router.until(() => account.error)), /has been deleted/);
  await router.until(() => tracesOf("ann").length === 0);
});
