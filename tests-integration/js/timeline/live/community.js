import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { group, KEPT, user } from "../support.js";
import { Room } from "./room.js";
import { Secrets } from "./secrets.js";

const RETRIES_MAX = 200;

/**
 * Repeats a request through an election.
 * @param {string[]} done the refusals that show that an attempt with an unknown outcome took effect
 */
export async function persist(request, ...done) {
  for (let retries = 0; ; retries++) {
    try {
      return await request();
    } catch (error) {
      if (retries > 0 && done.includes(error.code)) return undefined;
      if (retries === RETRIES_MAX || !(error.retryable || error.code === "OUTCOME_UNKNOWN")) throw error;
      await sleep(100);
    }
  }
}

/** Users and rooms on the routers, and the writes that change who may know what. Calls must not overlap, so that their order is known. */
export class Community {
  secrets = new Secrets();
  /** By user: the users that it blocks. */
  #blocked = new Map();
  /** By user: the marker in its display name. */
  #names = new Map();

  /** The owner is in every room but the direct ones. Each other user starts outside one room. */
  static async create() {
    const community = new Community();
    const users = await Promise.all(["owner", "ann", "ben", "cyd"].map(user));
    const [owner, ann, ben, cyd] = users;
    Object.assign(community, { users, owner, rooms: [] });
    for (const each of users) community.#blocked.set(each, new Set());
    await community.#addRoom("channel", [ann, ben, cyd]);
    await community.#addRoom("channel", [ann, ben]);
    await community.#addRoom("channel", [ben, cyd]);
    await community.#addRoom("group", [ann, cyd]);
    for (const other of [owner, ben, cyd]) community.rooms.push(new Room(community.secrets, { kind: "direct", members: [ann, other] }));
    return community;
  }

  blockedBy(user) {
    return [...this.#blocked.get(user)];
  }

  blocks(user, other) {
    return this.#blocked.get(user).has(other);
  }

  /** A block ends the writes of the blocked user in a direct conversation. */
  writersOf(room) {
    const members = [...room.members];
    return members.filter((writer) => room.kind !== "direct" || !members.some((other) => this.blocks(other, writer)));
  }

  /**
   * @param content gets the secret's marker, and returns the body
   * @param send takes the body and the options, and sends over HTTP by default
   */
  async post(room, sender, { content = (marker) => marker, thread, mentions = [], send } = {}) {
    const { audience } = room;
    const body = content(room.secret(audience));
    const contentType = typeof body === "string" ? undefined : "application/octet-stream";
    const options = { contentType, thread, mentions: mentions.length > 0 ? mentions.map(({ name }) => name) : undefined };
    const idempotencyKey = randomUUID();
    const overHttp = () => persist(() => sender.http.send(room.nameFor(sender), body, { ...options, idempotencyKey }));
    const { id } = await (send ? send(body, options) : overHttp());
    const blockers = mentions.filter((each) => room.members.has(each) && this.blocks(each, sender)).map(({ name }) => name);
    this.secrets.dropMentions(id, sender.name, blockers);
    const message = { id, room, sequence: Number(id.split("/")[1]), sender, thread, audience, reactions: [], retracted: false };
    room.messages.push(message);
    if (thread) room.changed();
    return message;
  }

  async rename(user, listed) {
    const readers = this.users.filter((other) => !this.blocks(user, other));
    const marker = this.secrets.create(readers.map(({ name }) => name));
    this.#names.set(user, marker);
    await persist(() => user.http.setProfile({ display_name: marker, listed }));
  }

  async block(user, other) {
    await persist(() => user.http.blocks.add(other.name));
    this.#blocked.get(user).add(other);
  }

  async unblock(user, other) {
    this.#blocked.get(user).delete(other);
    if (this.#names.has(user)) this.secrets.reveal(this.#names.get(user), other.name);
    await persist(() => user.http.blocks.remove(other.name));
  }

  async join(room, user) {
    if (room.banned.delete(user)) await persist(() => this.owner.http.manage(room.name).unban(user.name));
    room.admit(user);
    await persist(() => user.http.joinGroup(room.name), "ALREADY_A_MEMBER");
  }

  async leave(room, user) {
    await persist(() => user.http.leaveGroup(room.name), "NOT_A_MEMBER");
    room.dismiss(user);
  }

  async ban(room, user) {
    await persist(() => this.owner.http.manage(room.name).ban(user.name));
    room.dismiss(user);
    room.banned.add(user);
  }

  async #addRoom(kind, others) {
    const name = await group({ ...KEPT, channel: kind === "channel" }, this.owner, ...others);
    this.rooms.push(new Room(this.secrets, { kind, name, members: [this.owner, ...others] }));
  }
}
