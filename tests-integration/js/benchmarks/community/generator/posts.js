// The posts of a run, and when the members saw them.
import { quantile, sum } from "../../chat/statistics.js";

/** @import { Member, Posted, Screen } from "../types.js" */

/**
 * @typedef {object} Post
 * @property {number} due on the clock of `performance.now`
 * @property {Member} author
 * @property {Map<number, number>} shown delays by member
 * @property {Map<number, number>} badges delays by member
 */

/**
 * Returns a new text for a post. A member who sees only this text has still seen the post.
 * @param {string} text
 * @param {number} number makes the edit differ from earlier ones
 */
export const editOf = (text, number) => `${text}\nedit ${number}`;

export class Posts {
  /** The posts that the server has accepted, by channel. @type {Map<string, Posted>} */
  accepted = new Map();
  /** @type {Map<string, Post>} */
  #byText = new Map();
  /** A badge counts for its channel's latest post, so a post that the next one overtakes is not counted. @type {Map<string, Post>} */
  #latest = new Map();

  /**
   * Sends a post to the channel that its author looks at, and returns its id.
   * @param {{author: Member, text: string, due: number}} post
   * @param {() => Promise<string>} send
   */
  async add({ author, text, due }, send) {
    const post = { due, author, shown: new Map(), badges: new Map() };
    this.#byText.set(text, post);
    this.#latest.set(author.viewed, post);
    const id = await send();
    this.accepted.set(author.viewed, { count: (this.accepted.get(author.viewed)?.count ?? 0) + 1, lastId: id });
    return id;
  }

  /**
   * @param {Member} member
   * @returns {Screen}
   */
  screenOf({ index }) {
    return {
      shown: (text) => {
        const post = this.#byText.get(text.split("\n", 1)[0]);
        if (post && post.author.index !== index && !post.shown.has(index)) post.shown.set(index, performance.now() - post.due);
      },
      badge: (channel) => {
        const post = this.#latest.get(channel);
        if (post && !post.badges.has(index)) post.badges.set(index, performance.now() - post.due);
      },
    };
  }

  /**
   * Returns the delays of the posts that were due from a time on.
   * @param {number} from
   * @param {Map<string, Member[]>} viewers by channel
   */
  figures(from, viewers) {
    const posts = [...this.#byText.values()].filter(({ due }) => due >= from);
    const shown = posts.flatMap((post) => [...post.shown.values()]);
    const badges = posts.flatMap((post) => [...post.badges.values()]);
    const expected = sum(posts.map(({ author }) => (viewers.get(author.viewed) ?? []).length - 1));
    return {
      shown: { ...percentiles(shown), missing: expected - shown.length },
      badge: percentiles(badges),
    };
  }
}

/** @param {number[]} delays */
const percentiles = (delays) => ({ p50_ms: quantile(delays, 0.5), p99_ms: quantile(delays, 0.99), count: delays.length });
