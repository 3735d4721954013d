import assert from "node:assert/strict";
import { test } from "node:test";
import { Activity } from "../../src/model/activity.ts";

test("a user counts as active from an input until a minute without one", (t) => {
  t.mock.timers.enable({ apis: ["setInterval", "Date"] });
  const reports: boolean[] = [];
  const activity = new Activity((active) => reports.push(active));

  activity.onInput();
  activity.onInput();
  for (let halfMinutes = 0; halfMinutes < 10; halfMinutes++) t.mock.timers.tick(30_000);

  assert.deepEqual(reports, [true, true, false]);
});

test("an untouched tab reports nothing when it is hidden", () => {
  const reports: boolean[] = [];

  new Activity((active) => reports.push(active)).end();

  assert.deepEqual(reports, []);
});
