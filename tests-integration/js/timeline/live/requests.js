import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { group, KEPT, passes, user } from "../support.js";
import { App } from "./app.js";

/** Longer than a router delays a signal for a small channel, plus the time for which a client gathers events before it reads. */
const QUIET_MS = 1_500;

const STYLES = {
  "with threads apart": { list: { threads: "apart", maxBody: 0 }, timeline: { thread: "none", threads: "apart", maxBody: 1_000 } },
  "with replies in the room": { list: {}, timeline: {} },
};

/** Waits until the device has made no request for a while. */
async function settle(app) {
  await passes(async () => {
    const before = app.requests.length;
    await sleep(QUIET_MS);
    assert.deepEqual(app.requests.slice(before), []);
  });
}

test("other members' events cause no request", { concurrency: true }, async (t) => {
  const run = ([style, options]) => t.test(style, (subtest) => observe(subtest, options));
  await Promise.all(Object.entries(STYLES).map(run));
});

async function observe(t, options) {
  const [ann, ben, cyd] = await Promise.all(["ann", "ben", "cyd"].map(user));
  const settings = { ...KEPT, channel: true };
  const [open, other] = [await group(settings, ben, ann, cyd), await group(settings, ben, ann, cyd)];
  // The member follows a thread in each channel, so that its list of threads has something to keep current.
  for (const name of [open, other]) {
    await ann.http.send(name, "a question");
    await ben.http.send(name, "an answer", { thread: 1 });
  }
  const app = await App.start(t, ann, { router: 1 });
  const list = app.openConversations(options.list);
  app.openThreads();
  const timeline = app.openTimeline(open, options.timeline);
  timeline.subscribe(() => timeline.markRead());
  await app.becomesCurrent();
  await settle(app);
  app.requests.length = 0;

  const caused = [];
  const event = async (description, request) => {
    const result = await request;
    await app.becomesCurrent();
    caused.push(...app.requests.splice(0).map((each) => `${description}: ${each}`));
    return result;
  };
  for (const [where, name] of Object.entries({ open, other })) {
    const step = (what, request) => event(`${what} in the ${where} channel`, request);
    const root = await step("a post", ben.http.send(name, "news"));
    await step("a reaction to the last message", cyd.http.react(root.id, "👍"));
    await step("an edit of the last message", ben.http.edit(root.id, "corrected news"));
    const reply = await step("a reply", cyd.http.send(name, "a comment", { thread: Number(root.id.split("/")[1]) }));
    await step("a reaction to a reply", ben.http.react(reply.id, "👍"));
    await step("an edit of a reply", cyd.http.edit(reply.id, "a corrected comment"));
    await step("a post that mentions another member", ben.http.send(name, "hello", { mentions: [cyd.name] }));
    await step("a second reaction", ben.http.react(root.id, "👍"));
    await step("the removal of a reaction", cyd.http.unreact(root.id, "👍"));
    await step("an edit of an earlier message", ben.http.edit(root.id, "old news"));
    await step("a burst of posts", Promise.all([ben, cyd, ben, cyd].map(({ http }) => http.send(name, "me too"))));
  }
  await event("the time after the last event", sleep(QUIET_MS));

  assert.deepEqual(caused, []);
  const unread = (name) => list.items.find((item) => item.name === name).unread;
  assert.equal(unread(open), 0, "the member has marked the open channel as read");
  assert.ok(unread(other) >= 6, "the other channel's badge counts its posts");
}
