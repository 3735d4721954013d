// A minimal XMPP client over WebSocket (RFC 7395). Each frame is one element, so patterns replace a parser.
// A message is accepted when the server acknowledges it (XEP-0198), and its recipient sends the receipt (XEP-0184).
// A new session resends what was not acknowledged, and reads the archive (XEP-0313) after the last message that it has.
import { addresses, body, jitter, Socket } from "./common.js";

/** @import { Site, User, UserEvents } from "../types.js" */

/**
 * A stanza that the server has not acknowledged.
 * @typedef {object} Pending
 * @property {string} text
 * @property {number} [number] its position in the session that last carried it
 * @property {(value?: unknown) => void} [accept]
 */

const OPEN = '<open xmlns="urn:ietf:params:xml:ns:xmpp-framing" to="localhost" version="1.0"/>';
const SM = 'xmlns="urn:xmpp:sm:3"';
const CLIENT = 'xmlns="jabber:client"';
const RECEIPTS = 'xmlns="urn:xmpp:receipts"';
const BIND = `<iq ${CLIENT} type="set" id="bind"><bind xmlns="urn:ietf:params:xml:ns:xmpp-bind"><resource>web</resource></bind></iq>`;
const LOGIN_LIMIT_MS = 30_000;

/**
 * Returns a function that finds an attribute of the first such element in a frame.
 * @param {string} element
 * @param {string} name
 */
function attribute(element, name) {
  const pattern = new RegExp(`<${element}(?: [^>]*?)? ${name}=['"]([^'"]*)`);
  return (/** @type {string} */ text) => pattern.exec(text)?.[1] ?? "";
}

const acknowledgedCount = attribute("a", "h");
const messageId = attribute("message", "id");
const messageType = attribute("message", "type");
const messageFrom = attribute("message", "from");
const archiveId = attribute("stanza-id", "id");
const resultId = attribute("result", "id");
const receivedId = attribute("received", "id");
const iqId = attribute("iq", "id");
const iqType = attribute("iq", "type");

/** @implements {User} */
export class XmppUser {
  #name;
  #password;
  #addresses;
  #events;
  #onReady;

  #socket;
  /** @type {NodeJS.Timeout | undefined} */
  #loginTimer;
  #attempts = 0;
  #failures = 0;

  #authenticated = false;
  #enabled = false;
  #hadSession = false;
  #incoming = 0;
  #outgoing = 0;
  /** @type {Pending[]} */
  #pending = [];

  /** @type {Set<string>} */
  #seen = new Set();
  #lastArchived = "";
  /** @type {((value?: unknown) => void) | undefined} */
  #onFetched;

  /**
   * Connects, and keeps reconnecting.
   * @param {Site} site
   * @param {number} user
   * @param {UserEvents} events
   * @param {(user: User) => void} onReady
   */
  constructor(site, user, events, onReady) {
    this.#name = `u${user}`;
    this.#password = site.secret;
    this.#addresses = addresses(site, user);
    this.#events = events;
    this.#onReady = onReady;
    this.#socket = this.#connect();
  }

  /**
   * @param {number} to
   * @param {number} id
   */
  send(to, id) {
    const text = `<message ${CLIENT} to="u${to}@localhost" type="chat" id="${id}"><body>${body(id)}</body><request ${RECEIPTS}/></message>`;
    return new Promise((accept) => this.#submit({ text, accept }));
  }

  fetch() {
    return new Promise((resolve) => {
      this.#onFetched = resolve;
      this.#queryArchive("");
    });
  }

  #connect() {
    const socket = new Socket(`ws://${this.#addresses[this.#attempts++ % 3]}/ws`, "xmpp");
    this.#loginTimer = setTimeout(() => socket.terminate(), LOGIN_LIMIT_MS);
    socket.on("open", () => socket.send(OPEN));
    socket.on("message", (data) => this.#onFrame(data.toString()));
    socket.on("close", () => this.#onClose());
    // A close event follows.
    socket.on("error", () => {});
    return socket;
  }

  /** Backs off like PeerLink's client. */
  #onClose() {
    clearTimeout(this.#loginTimer);
    this.#authenticated = this.#enabled = false;
    this.#events.down();
    const pauseMs = Math.min(5000, 50 * 2 ** Math.floor(this.#failures++ / 3));
    setTimeout(() => (this.#socket = this.#connect()), jitter(pauseMs));
  }

  /** @param {string} text */
  #onFrame(text) {
    const element = /^<([\w:]+)/.exec(text)?.[1];
    if (element === "message" || element === "presence" || element === "iq") this.#incoming++;
    switch (element) {
      case "open":
        return;
      case "stream:features":
        return this.#socket.send(this.#authenticated ? BIND : this.#credentials());
      case "success":
        this.#authenticated = true;
        return this.#socket.send(OPEN);
      case "iq":
        return this.#onIq(text);
      case "enabled":
        return this.#onEnabled();
      case "presence":
        // A later session is ready only when it has read the archive.
        if (!this.#hadSession) this.#ready();
        this.#hadSession = true;
        return;
      case "message":
        return this.#onMessage(text);
      case "r":
        return this.#socket.send(`<a ${SM} h="${this.#incoming}"/>`);
      case "a":
        return this.#onAcknowledged(Number(acknowledgedCount(text)));
      default:
        return this.#socket.terminate();
    }
  }

  #credentials() {
    return `<auth xmlns="urn:ietf:params:xml:ns:xmpp-sasl" mechanism="PLAIN">${btoa(`\0${this.#name}\0${this.#password}`)}</auth>`;
  }

  /** @param {string} text the answer to the bind request, or the end of a page of the archive */
  #onIq(text) {
    const last = /<last>([^<]*)/.exec(text)?.[1];
    if (iqType(text) !== "result") this.#socket.terminate();
    else if (iqId(text) === "bind") this.#socket.send(`<enable ${SM}/>`);
    else if (last === undefined || /complete=['"]true/.test(text)) this.#ready();
    else this.#queryArchive(last);
  }

  #onEnabled() {
    this.#enabled = true;
    this.#incoming = this.#outgoing = 0;
    this.#sendStanza(`<presence ${CLIENT}/>`);
    for (const stanza of this.#pending) this.#write(stanza);
    if (this.#hadSession) this.#queryArchive(this.#lastArchived);
  }

  #ready() {
    clearTimeout(this.#loginTimer);
    this.#failures = 0;
    this.#events.up();
    this.#onFetched?.();
    this.#onReady(this);
  }

  /** @param {string} frame a message, or a result from the archive that wraps one */
  #onMessage(frame) {
    const wrapped = frame.indexOf("<forwarded");
    const text = wrapped < 0 ? frame : frame.slice(wrapped);
    if (messageType(text) === "error") {
      if (/^\d+$/.test(messageId(text))) this.#events.refused(Number(messageId(text)));
      return;
    }
    const digits = /<body>(\d+)/.exec(text)?.[1];
    if (digits === undefined) {
      if (receivedId(text)) this.#events.receipt(Number(receivedId(text)));
      return;
    }
    const from = messageFrom(text).split("/")[0];
    // The archive also has the user's own messages.
    if (from === `${this.#name}@localhost`) return;
    const archived = wrapped < 0 ? archiveId(text) : resultId(frame);
    if (this.#seen.has(archived)) {
      this.#events.redelivered();
      return;
    }
    if (archived) {
      this.#seen.add(archived);
      this.#lastArchived = archived;
    }
    const id = Number(digits);
    this.#events.message(id);
    this.#submit({ text: `<message ${CLIENT} to="${from}" type="chat"><received ${RECEIPTS} id="${id}"/></message>` });
  }

  /** @param {number} count */
  #onAcknowledged(count) {
    this.#pending = this.#pending.filter(({ number = Infinity, accept }) => {
      if (number <= count) accept?.();
      return number > count;
    });
  }

  /** @param {string} after an archive id, or "" for the beginning */
  #queryArchive(after) {
    const page = `<set xmlns="http://jabber.org/protocol/rsm"><max>250</max>${after && `<after>${after}</after>`}</set>`;
    this.#sendStanza(`<iq ${CLIENT} type="set" id="mam"><query xmlns="urn:xmpp:mam:2">${page}</query></iq>`);
  }

  /** @param {Pending} stanza */
  #submit(stanza) {
    this.#pending.push(stanza);
    if (this.#enabled) this.#write(stanza);
  }

  /** @param {Pending} stanza */
  #write(stanza) {
    stanza.number = this.#sendStanza(stanza.text);
    if (stanza.accept) this.#socket.send(`<r ${SM}/>`);
  }

  /**
   * Returns the stanza's position in the session.
   * @param {string} text
   */
  #sendStanza(text) {
    this.#socket.send(text);
    return ++this.#outgoing;
  }
}
