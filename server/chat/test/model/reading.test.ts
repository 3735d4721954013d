import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Timeline } from "peerlink";
import { storedOf } from "../../src/model/read-progress.ts";
import { Reading } from "../../src/model/reading.ts";
import { serve, sessionOf } from "../support/session.ts";
import { FakeTab } from "../support/tab.ts";
import { FakeTimeline, range } from "../support/timeline.ts";

/** Prepares the channel "books", which the user has read up to a sequence. */
function books(t: TestContext, readUpTo: number, firstUnread?: number) {
  serve(t, {});
  const tab = new FakeTab();
  const { session } = sessionOf(t, { tab });
  const timeline = new FakeTimeline();
  t.mock.method(session.timelines, "open", () => ({ timeline: timeline as unknown as Timeline, close: () => {} }));
  const source = { conversation: "books", readUpTo, firstUnread, listed: undefined, subscribe: () => () => {} };
  session.navigation.go({ room: "books" });
  const open = () => new Reading(session, { name: "books", thread: "none" }, source, undefined);
  return { session, tab, timeline, source, open };
}

function show(reading: Reading, first: number, last: number) {
  reading.movedTo({ sequence: first, offset: 30 });
  reading.see(range(first, last));
}

test("the mark follows the reading, and the room opens there again", (t) => {
  const { timeline, open } = books(t, 0, 1);
  const reading = open();
  timeline.hold(1, 200, 300);

  show(reading, 1, 165);
  reading.close();

  assert.deepEqual(timeline.marks, [165]);
  assert.deepEqual(open().target, { kind: "unread", sequence: 166 });
});

test("the mark stops before a skipped message, and passes what was seen after it once that is seen too", (t) => {
  const { timeline, open } = books(t, 10, 11);
  const reading = open();
  timeline.hold(1, 50);

  show(reading, 11, 20);
  show(reading, 30, 50);
  assert.equal(reading.skipped, 21);
  assert.deepEqual(timeline.marks, []);

  show(reading, 21, 29);
  assert.deepEqual(timeline.marks, [50]);
});

test("own and deleted messages need not be seen", (t) => {
  const { timeline, open } = books(t, 1, 2);
  const reading = open();
  timeline.hold(1, 5, 5, (sequence) => ({ sender: sequence === 2 ? "me" : "ann", retracted: sequence === 3 }));

  show(reading, 4, 5);

  assert.deepEqual(timeline.marks, [5]);
});

test("a link into the unread messages reads nothing before it, unless the user says so", (t) => {
  const { timeline, open } = books(t, 10, 11);
  const reading = open();
  timeline.hold(250, 300);

  show(reading, 290, 300);
  assert.deepEqual([timeline.marks, reading.skipped], [[], 11]);

  reading.markSkippedRead();
  assert.deepEqual(timeline.marks.at(-1), 300);
});

test("a flood of messages neither moves the list nor counts as read", (t) => {
  const { timeline, open } = books(t, 20);
  const reading = open();
  timeline.hold(1, 20);
  show(reading, 10, 20);

  timeline.hold(121, 320);
  assert.deepEqual([storedOf(reading.loaded).at(-1)?.sequence, timeline.jumps], [20, ["books/10"]]);

  timeline.hold(1, 35, 320);
  assert.equal(reading.nextUnseen, 21);
  assert.equal(Math.max(...timeline.marks), 20);
});

test("Back returns to the position that the user left, and a link does not", (t) => {
  const { session, tab, timeline, open } = books(t, 300);
  const reading = open();
  timeline.hold(101, 300);
  show(reading, 150, 160);
  reading.close();

  session.navigation.go({ view: "threads" });
  tab.back();
  assert.deepEqual(open().target, { kind: "position", sequence: 150, offset: 30 });

  tab.visit("#/books", "push");
  assert.equal(open().target, undefined);
});
