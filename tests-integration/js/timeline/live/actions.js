import assert from "node:assert/strict";
import { persist } from "./community.js";

/** How often each action occurs in one pass over the deck. */
const WEIGHTS = {
  post: 14,
  reply: 10,
  mentionBlocker: 2,
  edit: 6,
  react: 8,
  unreact: 3,
  clearReaction: 2,
  retract: 4,
  readAll: 3,
  readPart: 3,
  readThread: 3,
  readInTimeline: 5,
  mute: 2,
  block: 2,
  unblock: 2,
  rename: 3,
  retitle: 2,
  join: 4,
  leave: 2,
  ban: 2,
  switchTimeline: 6,
  switchList: 2,
};
const TIMELINES_MAX = 4;
/** Most actions concern the latest messages of a room, which are the ones that its badge and its preview depend on. */
const RECENT = 5;

const short = (marker) => marker;
const long = (marker) => `${marker} ${"é".repeat(150)}${"x".repeat(2_500)} ${marker}`;
const binary = (padding) => (marker) => Buffer.concat([Buffer.of(0xff, 0xfe), Buffer.from(marker), Buffer.alloc(padding, "b")]);
const CONTENTS = [short, short, short, short, short, long, binary(0), binary(3_000)];

/** Draws the users' actions from a deck, so that each kind occurs. An action returns its description, or nothing if it has no target. */
export class Actions {
  #community;
  #apps;
  #pick;
  #kinds;
  #deck = [];
  #done = new Set();
  #titles = 0;

  constructor(community, apps, pick, { omitted = [] } = {}) {
    this.#community = community;
    this.#apps = apps;
    this.#pick = pick;
    this.#kinds = Object.keys(WEIGHTS).filter((kind) => !omitted.includes(kind));
  }

  /** The kinds that have not occurred. */
  get missing() {
    return this.#kinds.filter((kind) => !this.#done.has(kind));
  }

  /** Applies one action, and returns its description. */
  async next() {
    for (;;) {
      if (this.#deck.length === 0) this.#deck = this.#kinds.flatMap((kind) => Array(WEIGHTS[kind]).fill(kind));
      const [kind] = this.#deck.splice(this.#pick([...this.#deck.keys()]), 1);
      const description = await this[kind]();
      if (!description) continue;
      this.#done.add(kind);
      return description;
    }
  }

  post() {
    const { room, user } = this.#writer();
    return user && this.#send(room, user, { mentions: this.#mentions(user) });
  }

  reply() {
    const { room, user, message } = this.#target(({ retracted }) => !retracted);
    return message && this.#send(room, user, { thread: message.thread ?? message.sequence, mentions: this.#mentions(user) });
  }

  mentionBlocker() {
    const community = this.#community;
    const choices = this.#shared().flatMap((room) => {
      const members = [...room.members];
      return members.flatMap((blocker) => members.filter((user) => community.blocks(blocker, user)).map((user) => ({ room, user, blocker })));
    });
    const { room, user, blocker } = this.#pick(choices) ?? {};
    return room && this.#send(room, user, { mentions: [...new Set([blocker, ...this.#mentions(user)])] });
  }

  async edit() {
    const { room, user, message } = this.#target(({ sender, retracted }, writer) => sender === writer && !retracted);
    if (!message) return undefined;
    const marker = room.secret(message.audience);
    const body = this.#pick(CONTENTS)(marker);
    const via = await this.#change(user, message, "edit", body);
    return `${user.name} edits ${message.id} to ${marker} (${body.length} long) ${via}`;
  }

  async react() {
    const { room, user, message } = this.#target(({ retracted }) => !retracted);
    if (!message) return undefined;
    const key = this.#pick(["👍", "👍", "👍", "a/b", undefined]) ?? room.secret(message.audience);
    const via = await this.#change(user, message, "react", key);
    message.reactions.push({ user, key });
    return `${user.name} reacts to ${message.id} with ${key} ${via}`;
  }

  async unreact() {
    const own = (message, writer) => message.reactions.filter(({ user }) => user === writer);
    const { user, message } = this.#target((each, writer) => own(each, writer).length > 0);
    if (!message) return undefined;
    const { key } = this.#pick(own(message, user));
    const via = await this.#change(user, message, "unreact", key);
    message.reactions = message.reactions.filter((each) => each.user !== user || each.key !== key);
    return `${user.name} removes its ${key} from ${message.id} ${via}`;
  }

  async clearReaction() {
    const { owner } = this.#community;
    const message = this.#pick(this.#shared().flatMap((room) => room.messages.filter(({ reactions }) => reactions.length > 0).slice(-RECENT)));
    if (!message) return undefined;
    const { key } = this.#pick(message.reactions);
    await persist(() => owner.http.unreact(message.id, key, { all: true }));
    message.room.changed();
    message.reactions = message.reactions.filter((each) => each.key !== key);
    return `${owner.name} clears ${key} from ${message.id}`;
  }

  async retract() {
    const mayRetract = ({ sender }, writer, room) => sender === writer || (writer === this.#community.owner && room.kind !== "direct");
    const { user, message } = this.#target((each, writer, room) => !each.retracted && mayRetract(each, writer, room));
    if (!message) return undefined;
    const via = await this.#change(user, message, "retract");
    Object.assign(message, { retracted: true, reactions: [] });
    return `${user.name} retracts ${message.id} ${via}`;
  }

  readAll() {
    const { room, user, message } = this.#target(() => true);
    return message && this.#read(room, user, { threads: this.#pick([undefined, "keep"]) });
  }

  readPart() {
    const { room, user, message } = this.#target(() => true);
    return message && this.#read(room, user, { up_to: message.sequence, threads: this.#pick([undefined, "keep"]) });
  }

  readThread() {
    const { room, user, message } = this.#target(({ thread }) => thread);
    return message && this.#read(room, user, { thread: message.thread, up_to: this.#pick([undefined, message.sequence]) });
  }

  readInTimeline() {
    const app = this.#pick(this.#apps);
    const { list, options } = this.#pick(app.viewsOf("timeline")) ?? {};
    const upTo = list?.items.at(this.#pick([-1, -1, -2, -3]))?.sequence;
    if (!upTo) return undefined;
    list.markRead({ upTo });
    return `${app.label} reads the timeline of ${list.name} ${JSON.stringify(options)} up to ${upTo}`;
  }

  async mute() {
    const { room, user, message } = this.#target(() => true);
    if (!message) return undefined;
    const name = room.nameFor(user);
    const setting = this.#pick([{}, { except: "mentions" }, undefined]);
    await persist(() => (setting ? user.http.mute(name, setting) : user.http.unmute(name)));
    return `${user.name} sets its mute of ${name} to ${JSON.stringify(setting)}`;
  }

  async block() {
    const community = this.#community;
    const user = this.#pick(community.users);
    const other = this.#pick(community.users.filter((each) => each !== user && !community.blocks(user, each)));
    if (!other) return undefined;
    await community.block(user, other);
    return `${user.name} blocks ${other.name}`;
  }

  async unblock() {
    const community = this.#community;
    const blocks = community.users.flatMap((user) => community.blockedBy(user).map((other) => ({ user, other })));
    // One block stays, for the sake of the mentions and the names that it hides.
    if (blocks.length < 2) return undefined;
    const { user, other } = this.#pick(blocks);
    await community.unblock(user, other);
    return `${user.name} unblocks ${other.name}`;
  }

  async rename() {
    const user = this.#pick(this.#community.users);
    const listed = this.#pick([true, false]);
    await this.#community.rename(user, listed);
    return `${user.name} changes its display name, and is ${listed ? "listed" : "unlisted"}`;
  }

  async retitle() {
    const room = this.#pick(this.#shared());
    const title = `Title ${++this.#titles}`;
    await persist(() => this.#community.owner.http.updateGroup(room.name, { title }));
    room.changed();
    return `${room.name} gets the title "${title}"`;
  }

  async join() {
    const { room, user } = this.#membership(false);
    if (!room) return undefined;
    await this.#community.join(room, user);
    return `${user.name} joins ${room.name}`;
  }

  async leave() {
    const { room, user } = this.#membership(true);
    if (!room) return undefined;
    await this.#community.leave(room, user);
    return `${user.name} leaves ${room.name}`;
  }

  async ban() {
    const { room, user } = this.#membership(true);
    if (!room) return undefined;
    await this.#community.ban(room, user);
    return `${user.name} is banned from ${room.name}`;
  }

  /** Opens a timeline, closes one, or does both. The user need not be a member of the room. */
  switchTimeline(app = this.#pick(this.#apps)) {
    const open = app.viewsOf("timeline");
    const closes = open.length === TIMELINES_MAX || (open.length > 2 && this.#pick([true, false]));
    if (closes) app.close(this.#pick(open));
    if (!closes || this.#pick([true, false])) this.openTimeline(app);
    return `${app.label} switches timelines`;
  }

  /** Closes one of the lists, or opens it again. */
  switchList() {
    const closed = (app) => ["conversations", "threads"].filter((kind) => app.viewsOf(kind).length === 0);
    const app = this.#apps.find((each) => closed(each).length > 0) ?? this.#pick(this.#apps);
    const [kind] = closed(app);
    if (kind === "conversations") app.openConversations(this.#pick([{}, { threads: "apart", maxBody: 0 }]));
    else if (kind === "threads") app.openThreads();
    else app.close(app.viewsOf(this.#pick(["conversations", "threads"]))[0]);
    return `${app.label} switches lists`;
  }

  openTimeline(app) {
    const { user } = app;
    const room = this.#room((each) => each.kind !== "direct" || each.members.has(user));
    const message = this.#pick(room.members.has(user) ? room.messagesFor(user).slice(-RECENT) : []);
    const thread = this.#pick([undefined, "none", message ? (message.thread ?? message.sequence) : "none"]);
    app.openTimeline(room.nameFor(user), {
      thread,
      threads: thread && this.#pick(["apart", "apart", undefined]),
      maxBody: this.#pick([undefined, 1_000]),
      maxMessages: this.#pick([undefined, undefined, 8]),
    });
  }

  /** The channels and the group. */
  #shared() {
    return this.#community.rooms.filter(({ kind }) => kind !== "direct");
  }

  #room(accepts = () => true) {
    const weights = { channel: 5, group: 3, direct: 1 };
    return this.#pick(this.#community.rooms.filter(accepts).flatMap((room) => Array(weights[room.kind]).fill(room)));
  }

  #writer() {
    const room = this.#room();
    return { room, user: this.#pick(this.#community.writersOf(room)) };
  }

  /** Picks a room, a user that can write there, and a recent message that the user can read. */
  #target(accepts) {
    const choicesIn = (room) =>
      this.#community.writersOf(room).flatMap((user) => {
        const messages = room.messagesFor(user).filter((message) => accepts(message, user, room));
        return messages.slice(-RECENT).map((message) => ({ room, user, message }));
      });
    const room = this.#room((each) => choicesIn(each).length > 0);
    return room ? this.#pick(choicesIn(room)) : {};
  }

  #membership(isMember) {
    const { users, owner } = this.#community;
    const others = users.filter((user) => user !== owner);
    const choices = this.#shared().flatMap((room) => others.filter((user) => room.members.has(user) === isMember).map((user) => ({ room, user })));
    return this.#pick(choices) ?? {};
  }

  /** They can include users that are not in the room. */
  #mentions(sender) {
    if (this.#pick([true, false])) return [];
    return this.#community.users.filter((user) => user !== sender && this.#pick([true, false]));
  }

  /** Sends over HTTP, through a device's session, or through one of its timelines. */
  async #send(room, user, { thread, mentions }) {
    const name = room.nameFor(user);
    const app = this.#pick(this.#apps.filter((each) => each.user === user));
    const timeline = app.viewsOf("timeline").find(({ list }) => list.name === name && (list.root === undefined || list.root === thread))?.list;
    const ways = {
      HTTP: undefined,
      session: (body, options) => app.client.send(name, body, options),
      timeline: async (body, options) => (await timeline.send(body, options)) ?? assert.fail(timeline.items.at(-1).error),
    };
    const way = this.#pick(["HTTP", "session", timeline ? "timeline" : "HTTP", timeline ? "timeline" : "session"]);
    const { id } = await this.#community.post(room, user, { content: this.#pick(CONTENTS), thread, mentions, send: ways[way] });
    const labels = JSON.stringify({ thread, mentions: mentions.map((each) => each.name) });
    return `${app.label} posts ${id} ${labels} by ${way}`;
  }

  /** Calls a method that a timeline and the HTTP API share, and returns which of them it used. */
  async #change(user, { id, room }, method, ...parameters) {
    room.changed();
    const app = this.#pick(this.#apps.filter((each) => each.user === user));
    const timeline = app.viewsOf("timeline").find(({ list }) => list.items.some((item) => item.id === id))?.list;
    if (this.#pick([true, false]) && timeline) {
      assert.ok(await timeline[method](id, ...parameters), `${method} of ${id}: ${timeline.items.find((item) => item.id === id)?.error}`);
      return `in a timeline of ${app.label}`;
    }
    await persist(() => user.http[method](id, ...parameters));
    return "by HTTP";
  }

  async #read(room, user, json) {
    const name = room.nameFor(user);
    await persist(() => user.http.request("POST", `/v1/conversations/${name}/read`, { json }));
    return `${user.name} reads ${name} ${JSON.stringify(json)}`;
  }
}
