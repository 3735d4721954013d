import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { SendOptions, StoredMessage, Timeline } from "peerlink";
import { type Draft, NO_DRAFT } from "../../src/model/drafts.ts";
import { fromStored, MARKDOWN } from "../../src/model/messages.ts";
import { finishEdit, Sending } from "../../src/model/sending.ts";
import { channel, serve, sessionOf, settle, stored } from "../support/session.ts";

const MEMBERS = { ann: "Ann", lee: "Ann Lee", berg: "Bo Berg", sam1: "Sam", sam2: "Sam", kim: "Kim", me: "Me" };
const OTHERS = { dee: "Dee Far", kim2: "Kim" };

const messageOf = (id: string, fields: Partial<StoredMessage>) => fromStored({ ...stored(id, fields), expires_at: "" });

/** Opens the channel "books" of a router that drops the mentions of non-members. Nobody's name is known yet. */
function books(t: TestContext) {
  const sent: (SendOptions & { content: unknown })[] = [];
  serve(t, {
    "GET /v1/peers": ({ searchParams }) => {
      const people = Object.entries(searchParams.has("group") ? MEMBERS : { ...MEMBERS, ...OTHERS });
      const start = ` ${searchParams.get("prefix")}`.toLowerCase();
      const found = people.filter(([, name]) => ` ${name}`.toLowerCase().includes(start));
      return { peers: found.map(([peer, display_name]) => ({ peer, display_name })) };
    },
    "GET /v1/conversations/books/messages/1": stored("books/1", { sender: "berg" }),
    "GET /v1/conversations/books/messages/9": () =>
      stored("books/9", { mentions: sent[0].mentions?.filter((peer) => peer in MEMBERS) }),
  });
  const { session, conversations } = sessionOf(t);
  conversations.set(channel("books"));
  const room = session.rooms.get("books");
  const timeline = {
    name: "books",
    thread: "none",
    items: [messageOf("books/2", { sender: "ann" }), messageOf("books/3", { sender: "me" })],
    unfinished: sent,
    async send(content: unknown, options: SendOptions) {
      sent.push({ content, ...options });
      return { id: "books/9" };
    },
  };
  const start = (draft: Partial<Draft>) => {
    session.drafts.set("books", { ...NO_DRAFT, ...draft });
    return new Sending(session, room, timeline as unknown as Timeline).run();
  };
  const toasts = async () => {
    await settle();
    return session.overlays.toasts.map(({ text }) => text);
  };
  const send = async (draft: Partial<Draft>) => {
    sent.length = 0;
    await start(draft);
    return { ...sent[0], toasts: await toasts() };
  };
  return { session, room, timeline, sent, start, send, toasts };
}

test("the sender learns that a word for everyone notifies nobody", async (t) => {
  const { toasts } = await books(t).send({ text: "@everyone lunch" });

  assert.match(toasts[0], /“@everyone” notified nobody/);
});

test("a pasted full name mentions its member, also beside a namesake who is not one", async (t) => {
  const { mentions, toasts } = await books(t).send({ text: "@Ann Lee, @bo\u00a0berg and @Kim: lunch @5pm?" });

  assert.deepEqual([mentions, toasts], [["lee", "berg", "kim"], []]);
});

test("the sender learns that a person is not a member", async (t) => {
  const { toasts } = await books(t).send({ text: "ask @Dee Far" });

  assert.deepEqual(toasts, ["Dee Far is not in #books, and was not notified."]);
});

test("the sender learns that half a name, or a name of two members, notified nobody", async (t) => {
  const { mentions, toasts } = await books(t).send({ text: "@Bo and @Sam" });

  assert.deepEqual([mentions, toasts], [[], ["“@Bo” and “@Sam” notified nobody. Type @ and choose from the list."]]);
});

test("offline, a message leaves at once, and its sender learns of an unknown name", async (t) => {
  const { session, sent, start, toasts } = books(t);
  session.connected = false;

  void start({ text: "@Ann Lee" });
  assert.equal(sent.length, 1);
  assert.deepEqual(await toasts(), ["“@Ann” notified nobody. Names need a connection."]);
});

test("a quotation mentions its author, also if that message is not loaded, but never the sender", async (t) => {
  const { send } = books(t);

  assert.deepEqual((await send({ text: "yes", quote: "books/2" })).mentions, ["ann"]);
  assert.deepEqual((await send({ text: "yes", quote: "books/1" })).mentions, ["berg"]);
  assert.deepEqual((await send({ text: "yes", quote: "books/3" })).mentions, []);
});

test("of several files without a text, the first has the quotation", async (t) => {
  const { session, sent, send } = books(t);
  const file = { body: new Uint8Array(1), contentType: "image/png", headers: {} };
  session.drafts.attach("books", file);
  session.drafts.attach("books", file);
  await send({ quote: "books/2" });

  assert.deepEqual(
    sent.map(({ inReplyTo, mentions }) => [inReplyTo, mentions]),
    [
      ["books/2", ["ann"]],
      [undefined, undefined],
    ],
  );
  assert.equal(session.drafts.has("books"), false);
});

test("what is typed while a name is looked up stays in the box", async (t) => {
  const { session, sent, start } = books(t);

  const done = start({ text: "hi @Ann" });
  session.drafts.set("books", { ...NO_DRAFT, text: "hi @Annnext" });
  await done;
  assert.deepEqual([sent[0].content, session.drafts.get("books").text], ["hi @Ann", "next"]);
});

test("a draft with too many mentions, or one that the outbox refuses, stays in the box", async (t) => {
  const { session, timeline, start } = books(t);
  const picked = Array.from({ length: 51 }, (_, index): [string, string] => [`P${index}`, `p${index}`]);

  await assert.rejects(start({ text: picked.map(([name]) => `@${name}`).join(" "), picked }), /at most 50/);
  assert.equal(session.drafts.get("books").picked.length, 51);
  timeline.send = () => Promise.reject(new Error("full"));
  await start({ text: "keep me" });
  assert.equal(session.drafts.get("books").text, "keep me");
});

test("short names become emoji outside code, addresses and times", async (t) => {
  const kept = "`:smile:` ```\n:smile:\n``` https://example.com/(:smile:) 10:100:20 std::smile::x :no_such_one:";
  const { content } = await books(t).send({ text: `:smile: :+1::tada: ${kept}` });

  assert.equal(content, `😄 👍🎉 ${kept}`);
});

test("an edit gets its emoji, and its author learns that a new name in it notifies nobody", async (t) => {
  const { session, room, toasts } = books(t);
  const message = messageOf("books/3", { text: "@Ann", mentions: ["ann"], content_type: MARKDOWN });

  assert.equal(await finishEdit(session, room, message, "@Ann @Bo Berg :smile:"), "@Ann @Bo Berg 😄");
  assert.deepEqual(await toasts(), ["An edit notifies nobody. Send a new message to reach Bo Berg."]);
});
