// The load: an open loop with a fixed seed.
import { setTimeout as sleep } from "node:timers/promises";
import { LARGE_CHANNEL, SMALL_CHANNELS } from "../members.js";
import { editOf } from "./posts.js";

/** @import { App, Member } from "../types.js" */
/** @import { Posts } from "./posts.js" */

/** Of 100 events, 30 are posts, 45 replies, 20 reactions and 5 edits. */
const POSTS_BELOW = 30;
const REPLIES_BELOW = 75;
const REACTIONS_BELOW = 95;
/** The other events concern one of a channel's latest posts. */
const RECENT_POSTS = 3;
const FIRST_EMOJI = 0x1f600;
const EMOJI = 16;

export class Events {
  failed = 0;
  #apps;
  #viewers;
  #posts;
  #seed = 1;
  #number = 0;
  /** @type {Map<string, {author: Member, id: string, text: string}[]>} */
  #roots;

  /**
   * @param {App[]} apps by member
   * @param {Map<string, Member[]>} viewers by channel
   * @param {Posts} posts
   */
  constructor(apps, viewers, posts) {
    this.#apps = apps;
    this.#viewers = viewers;
    this.#posts = posts;
    this.#roots = new Map([...viewers.keys()].map((channel) => [channel, []]));
  }

  /**
   * Starts each event at its due time, and resolves when all have ended.
   * @param {number} seconds
   * @param {number} rate
   */
  async play(seconds, rate) {
    const start = performance.now();
    const running = [];
    for (let count = 0; count < seconds * rate; count++) {
      const due = start + (count * 1000) / rate;
      await sleep(Math.max(0, due - performance.now()));
      running.push(this.#next(due).catch((error) => this.#fail(error)));
    }
    await Promise.all(running);
  }

  /** @param {number} due */
  async #next(due) {
    const number = this.#number++;
    const channel = this.#random(2) ? LARGE_CHANNEL : this.#pick(SMALL_CHANNELS);
    const author = this.#pick(this.#viewers.get(channel) ?? []);
    const kind = this.#random(100);
    const roots = this.#roots.get(channel) ?? [];
    const root = roots.at(-1 - this.#random(RECENT_POSTS)) ?? roots.at(0);
    const text = `message ${number} ${"x".repeat(80)}`;
    const app = this.#apps[author.index];
    if (kind < POSTS_BELOW || !root) {
      const id = await this.#posts.add({ author, text, due }, () => app.post(text));
      roots.push({ author, id, text });
    } else if (kind < REPLIES_BELOW) {
      await app.reply(root.id, text);
    } else if (kind < REACTIONS_BELOW) {
      await app.react(root.id, String.fromCodePoint(FIRST_EMOJI + (number % EMOJI)));
    } else {
      await this.#apps[root.author.index].edit(root.id, editOf(root.text, number));
    }
  }

  /** @param {unknown} error */
  #fail(error) {
    if (this.failed++ === 0) console.error("the first failed event:", error);
  }

  /**
   * @template T
   * @param {T[]} choices
   */
  #pick(choices) {
    return choices[this.#random(choices.length)];
  }

  /** @param {number} below */
  #random(below) {
    this.#seed = (this.#seed * 48271) % 2147483647;
    return this.#seed % below;
  }
}
