import assert from "node:assert/strict";
import { test } from "node:test";
import { Liveness } from "../src/liveness.js";

const limits = { pingIntervalMs: 1_000, silenceTimeoutMs: 5_000 };
const ticks = (liveness, count, idlePingMs) => Array.from({ length: count }, () => liveness.tick(0, idlePingMs));

test("an idle client pings at the router's interval, even if that exceeds the silence timeout", () => {
  const liveness = new Liveness(limits);

  for (let round = 0; round < 3; round++) {
    assert.deepEqual(ticks(liveness, 9, 9_000), [...Array(8).fill("wait"), "ping"]);
    liveness.heard(false);
  }
});

test("the silence timeout starts with the unanswered ping", () => {
  const actions = ticks(new Liveness(limits), 20, 9_000);

  assert.equal(actions.indexOf("dead") - actions.indexOf("ping"), 5);
});

test("a request after a long idle time gets the whole silence timeout", () => {
  const liveness = new Liveness(limits);
  ticks(liveness, 8, 9_000);

  assert.deepEqual(ticks(liveness, 6, 0), [...Array(5).fill("ping"), "dead"]);
});
