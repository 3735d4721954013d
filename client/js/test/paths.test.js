import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../src/index.js";
import { Queue } from "../src/queue.js";

function recordingApi() {
  /** @type {string[]} */
  const sent = [];
  const fetch = async (/** @type {URL} */ url, /** @type {RequestInit} */ { method }) => {
    sent.push(`${method} ${url.pathname}`);
    return Response.json({});
  };
  return { sent, http: new HttpApi({ url: "http://localhost:1", fetch }) };
}

test("a change with a dot segment is not sent, because fetch would resolve it", async () => {
  const { sent, http } = recordingApi();

  for (const name of [".", "..", "%2E%2E", ".%2e", "../", "..?history=true", "..#", ".\t.", ".. ", "x\\.."]) {
    await assert.rejects(http.request("DELETE", `/v1/groups/team/members/${name}`), TypeError, name);
  }
  await assert.rejects(http.cancelSchedule({ conversation: "team", schedule: ".." }), TypeError);
  await assert.rejects(http.leaveGroup(".."), TypeError);

  assert.deepEqual(sent, []);
});

test("other dots and reads are sent", async () => {
  const { sent, http } = recordingApi();

  await http.request("PUT", "/v1/blocked/a..b?next=/..");
  await http.request("PUT", "/v1/conversations/team/messages/1/reactions/...");
  await http.request("GET", "/v1/groups/../me");

  assert.deepEqual(sent, ["PUT /v1/blocked/a..b", "PUT /v1/conversations/team/messages/1/reactions/...", "GET /v1/me"]);
});

test("a queue needs a name", () => {
  const { http } = recordingApi();

  for (const name of ["", ".", "..", undefined]) assert.throws(() => new Queue({ http }, name), TypeError);
});

test("an undefined sequence does not purge all dead letters", async () => {
  const { sent, http } = recordingApi();
  const queue = new Queue({ http }, "builds");

  await assert.rejects(queue.purgeDeadLetters(undefined), TypeError);
  await queue.purgeDeadLetters(7);
  await queue.purgeDeadLetters();

  assert.deepEqual(sent, ["DELETE /v1/queues/builds/dead/7", "DELETE /v1/queues/builds/dead"]);
});
