import assert from "node:assert/strict";
import { test } from "node:test";
import type { MessagePreview } from "peerlink";
import { type Alert, Alerts } from "../../src/model/alerts.ts";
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
