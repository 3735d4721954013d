import assert from "node:assert/strict";
import { test } from "node:test";
import type { MessagePreview } from "peerlink";
import { type Alert, Alerts, isSettled } from "../../src/model/alerts.ts";
import { direct, serve, sessionOf, settle, stored } from "../support/session.ts";

test("a new direct message raises one alert, and what was unread before raises none", async (t) => {
  const messages = [stored("ann~me/1", { text: "old" }), stored("ann~me/2", { text: "new" })];
  serve(t, { "GET /v1/conversations/ann/messages": { messages } });
  const { session, conversations } = sessionOf(t);
  const upTo = (sequence: number) =>
    direct("ann", {
      displayName: "Ann",
      unread: sequence,
      firstUnread: 1,
      lastMessage: { sequence } as MessagePreview,
    });
  conversations.set(upTo(1));
  const shown: Alert[] = [];
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const alerts = new Alerts(session, { isWanted: () => true, show: async (alert) => void shown.push(alert) });
  t.after(() => alerts.close());

  for (let changes = 0; changes < 2; changes++) {
    conversations.set(upTo(2));
    t.mock.timers.tick(1_000);
  }
  t.mock.timers.reset();
  await settle();

  assert.deepEqual(shown, [
    { title: "Ann", body: "new", tag: "ann~me/2", route: { room: "ann", thread: undefined, at: 2 } },
  ]);
});

test("an element for one room announces no other", async (t) => {
  serve(t, {
    "GET /v1/conversations/ann/messages": { messages: [stored("ann~me/1", { text: "here" })] },
    "GET /v1/conversations/ben/messages": { messages: [stored("ben~me/1", { text: "elsewhere", sender: "ben" })] },
  });
  const { session, conversations } = sessionOf(t);
  const unread = { unread: 1, firstUnread: 1, lastMessage: { sequence: 1 } as MessagePreview };
  const shown: string[] = [];
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const show = async ({ body }: Alert) => void shown.push(body);
  const alerts = new Alerts(session, { room: "ann", isWanted: () => true, show });
  t.after(() => alerts.close());

  conversations.set(direct("ann", { displayName: "Ann", ...unread }), direct("ben", { displayName: "Ben", ...unread }));
  t.mock.timers.tick(1_000);
  t.mock.timers.reset();
  await settle();

  assert.deepEqual(shown, ["here"]);
});

test("a notification is settled once its message is listed and read", (t) => {
  serve(t, {});
  const { session, conversations } = sessionOf(t);
  const isSettledWith = (last: number, firstUnread?: number) => {
    conversations.set(direct("ann", { firstUnread, lastMessage: { sequence: last } as MessagePreview }));
    return isSettled(session, { room: "ann", at: 5 });
  };

  assert.deepEqual(
    [isSettledWith(4), isSettledWith(5, 5), isSettledWith(5), isSettledWith(6, 6)],
    [false, false, true, true],
  );
});
