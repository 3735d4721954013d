// PeerLink through the distribution's JavaScript client, with its defaults.
import { createHmac } from "node:crypto";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { NODES, port } from "../servers/ports.js";
import { addresses, body, Socket } from "./common.js";

/** @import { Clients, Site, UserEvents } from "../types.js" */

/**
 * The part of the client that the benchmark needs from any version.
 * @typedef {object} Client
 * @property {(to: string, text: string, options: object) => Promise<{conversation: string, sequence: number}>} send
 * @property {(handler: (message: {text: string}) => void) => void} subscribe
 * @property {(handler: (receipt: {state: string, conversation: string, lastSequence: number}) => void) => void} onReceipt
 */

/** Longer than the longest run. */
const TOKEN_SECONDS = 5 * 3600;

/**
 * @param {Site} site
 * @param {string} distribution
 * @returns {Promise<Clients>}
 */
export async function peerLinkClients(site, distribution) {
  /** @type {{connect: (options: object) => Promise<Client>}} */
  const { connect } = await import(pathToFileURL(join(distribution, "client/js/src/index.js")).href);
  return {
    victim: () => leader(site),

    async logIn(user, events) {
      const client = await connect({
        url: addresses(site, user).map((address) => `http://${address}`),
        token: jwt(site.secret, `u${user}`),
        WebSocket: Socket,
        connectTimeoutMs: 120_000,
        onState: (/** @type {string} */ state) => (state === "connected" ? events.up() : events.down()),
        onError() {},
      });
      const receipts = new Receipts(events);
      client.onReceipt(({ state, conversation, lastSequence }) => {
        if (state === "DELIVERED") receipts.delivered(conversation, lastSequence);
      });
      client.subscribe((message) => events.message(Number(message.text)));
      return {
        async send(to, id) {
          const { conversation, sequence } = await client.send(`u${to}`, body(id), { receipts: true });
          receipts.sent(conversation, sequence, id);
        },
      };
    },
  };
}

/** @param {Site} site */
async function leader(site) {
  for (let attempt = 0; attempt < 60; attempt++) {
    for (const node of NODES) {
      const response = await fetch(`http://127.0.0.1:${port(site, "metrics", node)}/readyz`);
      if ((await response.text()).includes('"serving":true')) return node;
    }
    await sleep(250);
  }
  throw new Error("the routers have no leader");
}

/**
 * @param {string} secret
 * @param {string} sub
 */
function jwt(secret, sub) {
  const claims = { iss: "app", aud: "peerlink", sub, exp: Math.floor(Date.now() / 1000) + TOKEN_SECONDS };
  const signed = [{ alg: "HS256", typ: "JWT" }, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${createHmac("sha256", secret).update(signed).digest("base64url")}`;
}

/** Matches receipts, which name a range of a conversation, with one user's messages. Either may be known first. */
class Receipts {
  #events;
  /** @type {Map<string, number>} */
  #deliveredUpTo = new Map();
  /** @type {{conversation: string, sequence: number, id: number}[]} */
  #waiting = [];

  /** @param {UserEvents} events */
  constructor(events) {
    this.#events = events;
  }

  /**
   * @param {string} conversation
   * @param {number} sequence
   * @param {number} id
   */
  sent(conversation, sequence, id) {
    this.#waiting.push({ conversation, sequence, id });
    this.#match();
  }

  /**
   * @param {string} conversation
   * @param {number} sequence
   */
  delivered(conversation, sequence) {
    this.#deliveredUpTo.set(conversation, Math.max(sequence, this.#deliveredUpTo.get(conversation) ?? 0));
    this.#match();
  }

  #match() {
    this.#waiting = this.#waiting.filter(({ conversation, sequence, id }) => {
      const delivered = sequence <= (this.#deliveredUpTo.get(conversation) ?? -1);
      if (delivered) this.#events.receipt(id);
      return !delivered;
    });
  }
}
