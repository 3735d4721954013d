// The console's conversation list, with responses that the test orders.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { Conversations } from "../../../server/console/src/chat/conversations.js";
import { fromJson } from "../../../server/console/src/chat/message.js";

const AT = "2030-01-01T00:00:00Z";
const messageAt = (sequence) => ({ id: `team/${sequence}`, sender: "owner", sent_at: AT, text: `message ${sequence}` });

/** A list with one group that has `count` unread messages. `refresh` resolves to a function that answers its request with a count. */
async function listWith(t, count) {
  let onRequest;
  const list = new Conversations({ conversations: () => new Promise((respond) => onRequest(respond)) });
  t.after(() => list.close());
  const refresh = async () => {
    const respond = await new Promise((resolve) => {
      onRequest = resolve;
      list.refresh();
    });
    return (unread) => {
      respond({ conversations: [{ name: "team", group: true, active_at: AT, unread, read_up_to: 0, last_message: unread ? messageAt(unread) : null }] });
      return sleep(0);
    };
  };
  await (await refresh())(count);
  return { list, refresh };
}

for (const count of [0, 1]) {
  test(`message ${count + 1} stays unread when it overtakes a response`, async (t) => {
    const { list, refresh } = await listWith(t, count);
    const respond = await refresh();

    list.record("team", fromJson(messageAt(count + 1)), false);
    await respond(count);

    assert.equal(list.get("team").unread, count + 1);
    assert.equal(list.get("team").preview, `message ${count + 1}`);
  });
}

test("the preview disappears when the routers have trimmed every message", async (t) => {
  const { list, refresh } = await listWith(t, 1);

  await (await refresh())(0);

  assert.equal(list.get("team").preview, "");
});
