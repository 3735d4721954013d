// The React hooks. Unlike the other unit tests, they need the npm packages.
import assert from "node:assert/strict";
import { test } from "node:test";
import { act, Activity, createElement, StrictMode } from "react";
import renderer from "react-test-renderer";
import { useConversationList, useTimeline } from "../src/react.js";
import { eventually } from "./support/fake.js";
import { connected } from "./support/lists.js";
import { FakeRoom } from "./support/room.js";

globalThis.IS_REACT_ACT_ENVIRONMENT = true;

/** Renders a hook under StrictMode. `renders` has its result in each render. */
function mount(t, useHook) {
  // React warns about its test renderer, and about a list that changes outside `act`.
  t.mock.method(console, "error", () => {});
  const renders = [];
  const Probe = (props) => void renders.push(useHook(props));
  let root;
  t.after(() => act(async () => root.unmount()));
  const render = async ({ mode = "visible", ...props }) => {
    const tree = createElement(StrictMode, null, createElement(Activity, { mode }, createElement(Probe, props)));
    await act(async () => (root ? root.update(tree) : (root = renderer.create(tree))));
    return renders.at(-1);
  };
  return { render, renders };
}

const useChat = ({ client, name = "bob", options }) => useTimeline(client, name, options);

/** An application whose posts wait until the test answers them. */
function application() {
  const posts = [];
  const as = (user) => {
    const post = ({ text }) => new Promise((respond) => posts.push({ line: `${user}: ${text}`, respond }));
    return { send: post, edit: post };
  };
  let answered = 0;
  const answer = async (count, response) => {
    for (const end = answered + count; answered < end; answered++) {
      await eventually(() => posts.length > answered, 5_000);
      posts[answered].respond(response ?? { id: `alice~bob/${answered + 1}` });
    }
    return posts.map(({ line }) => line);
  };
  return { as, answer };
}

for (const change of ["client", "name", "options"]) {
  test(`pending sends keep their function after a change of the ${change}`, async (t) => {
    const [{ client }, other] = [await connected(t), await connected(t)];
    const { as, answer } = application();
    const { render } = mount(t, useChat);
    const { timeline } = await render({ client, options: as("ann") });
    for (const text of ["1", "2", "3"]) void timeline.send(text);

    const next = await render({ client, options: as("ben"), ...{ client: { client: other.client }, name: { name: "carol" } }[change] });
    assert.deepEqual(await answer(3), ["ann: 1", "ann: 2", "ann: 3"]);

    void next.timeline.send("4");
    assert.equal((await answer(1)).at(-1), "ben: 4");
  });
}

test("a repeated and a queued edit keep their function", async (t) => {
  const { client } = await connected(t);
  const { as, answer } = application();
  const { render } = mount(t, useChat);
  const { timeline } = await render({ client, options: as("ann") });
  for (const text of ["1", "2"]) void timeline.edit("alice~bob/1", text);

  await render({ client, options: as("ben") });
  await answer(1, new Response("", { status: 503, headers: { "Retry-After": "0.001" } }));

  assert.deepEqual(await answer(2), ["ann: 1", "ann: 1", "ann: 2"]);
});

test("a retry of a refused send calls the current function", async (t) => {
  const { client } = await connected(t);
  const { as, answer } = application();
  const { render } = mount(t, useChat);
  const { timeline } = await render({ client, options: as("expired") });
  await Promise.all([timeline.send("1"), answer(1, new Response("", { status: 401 }))]);

  await render({ client, options: as("renewed") });
  void timeline.retry(timeline.items[0].key);

  assert.deepEqual(await answer(1), ["expired: 1", "renewed: 1"]);
});

const hooks = { useTimeline: (props) => useChat(props).timeline, useConversationList: ({ client }) => useConversationList(client).list };
for (const [hook, useList] of Object.entries(hooks)) {
  for (const [pause, props] of Object.entries({ "without a client": { client: undefined }, "in a hidden Activity": { mode: "hidden" } })) {
    test(`${hook} does not return its closed list after a time ${pause}`, async (t) => {
      const { client } = await connected(t);
      const { render, renders } = mount(t, useList);
      const closed = await render({ client });
      await render({ client, ...props });
      renders.length = 0;

      assert.ok(await render({ client }));

      assert.ok(!renders.includes(closed));
    });
  }
}

test("another thread opens another timeline, and a jump shows its anchor", async (t) => {
  const room = await FakeRoom.open(t);
  room.append(2);
  room.append(2, { thread: 1 });
  const { render, renders } = mount(t, useChat);
  const shows = async (options, ids) => {
    const first = renders.length;
    await render({ client: room.client, name: "lobby", options });
    await eventually(() => renders.at(-1).loaded);
    assert.deepEqual(renders.at(-1).items.map(({ id }) => id), ids);
    assert.ok(renders.slice(first).every(({ items }) => items.every(({ id }) => ids.includes(id))), "no render shows the previous thread");
  };

  await shows({ thread: "none" }, ["lobby/1", "lobby/2"]);
  await shows({ thread: 1, around: "lobby/4" }, ["lobby/3", "lobby/4"]);
  assert.equal(renders.at(-1).anchor, "lobby/4");
});
