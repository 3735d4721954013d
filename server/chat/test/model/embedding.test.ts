import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Site } from "../../src/model/connection.ts";
import { Embedding, type EmbeddingSettings } from "../../src/model/embedding.ts";
import { FakeRouter } from "../support/router.ts";
import { URLS } from "../support/session.ts";

/** `forgetUser` deletes it together with the drafts. */
const ANNS_DATA = "peerlink.chat.ann/last-room";

/** Returns an element in which Ann has a room open. */
async function annsElement(
  t: TestContext,
  token: EmbeddingSettings["token"] = "ann-1",
  send?: EmbeddingSettings["send"],
) {
  const router = new FakeRouter(t);
  const site = new Site(URLS);
  const embedding = new Embedding();
  const setToken = (token: EmbeddingSettings["token"]) => embedding.update({ site, token, send });
  const sessionOf = (user: string) =>
    router.until(() => embedding.connection?.session?.name === user && embedding.connection.session);
  router.closeAfter(() => setToken(undefined));
  setToken(token);
  const session = await sessionOf("ann");
  session.navigation.go({ room: "divorce" });
  localStorage.setItem(ANNS_DATA, '"divorce"');
  await router.pass(100);
  return { router, embedding, session, setToken, sessionOf };
}

test("a renewed token keeps the session, and takes over when the old one expires", async (t) => {
  const { router, embedding, session, setToken } = await annsElement(t);

  setToken("ann-2");
  await router.pass(5_000);
  router.refuse("ann-1");

  await router.until(() => [...router.sockets].some(({ token }) => token === "ann-2") && session.connected);
  assert.equal(embedding.connection?.session, session);
});

test("the token of another user leaves neither the route nor the data", async (t) => {
  const { router, setToken, sessionOf } = await annsElement(t);

  setToken("ben-1");

  assert.deepEqual((await sessionOf("ben")).navigation.route, {});
  await router.until(() => !localStorage.getItem(ANNS_DATA));
});

test("a token function that returns another user replaces the session", async (t) => {
  let token = "ann-1";
  const { router, sessionOf } = await annsElement(t, () => token);

  token = "ben-1";
  router.refuse("ann-1");

  assert.deepEqual((await sessionOf("ben")).navigation.route, {});
});

test("a token function that has no user any longer ends the session", async (t) => {
  let token = "ann-1";
  const { router, session } = await annsElement(t, () => token);

  token = "";
  router.refuse("ann-1");

  await router.until(() => session.isClosed);
});

test("a token that cannot be checked ends the session, and its user then continues in the same place", async (t) => {
  const { router, session, setToken, sessionOf } = await annsElement(t);
  router.isReachable = false;

  setToken("ann-2");
  await router.until(() => session.isClosed);
  router.isReachable = true;

  assert.deepEqual((await sessionOf("ann")).navigation.route, { room: "divorce" });
  assert.ok(localStorage.getItem(ANNS_DATA));
});

test("a fixed token that is refused stops the chat", async (t) => {
  const { router, embedding, session } = await annsElement(t);

  router.refuse("ann-1");

  await router.until(() => session.isClosed && embedding.connection?.ended);
});

test("null signs the user out, and undefined keeps the data", async (t) => {
  const { router, setToken } = await annsElement(t);

  setToken(undefined);
  await router.pass(2_000);
  assert.ok(localStorage.getItem(ANNS_DATA));

  setToken(null);
  await router.until(() => !localStorage.getItem(ANNS_DATA));
});

test("the page's send function gets no message of the previous user", async (t) => {
  const sent: string[] = [];
  const { router, session, setToken, sessionOf } = await annsElement(t, "ann-1", async ({ text }) => {
    sent.push(String(text));
    return { id: "divorce/1" };
  });
  const write = (room: string, text: string) =>
    void session.timelines
      .open({ name: room, thread: "none" })
      .timeline.send(text)
      .catch(() => {});
  write("books", "before");
  await router.until(() => sent.length > 0);

  setToken("ben-1");
  write("divorce", "after");
  await sessionOf("ben");
  await router.pass(2_000);

  assert.deepEqual(sent, ["before"]);
});
