import assert from "node:assert/strict";

/** What one device's user did in one conversation, which the routers must end up with whatever happened to the device. */
export class Intentions {
  #device;
  #sent = 0;
  /** The last text of each edited message, or null if it was retracted. */
  #texts = new Map();
  #reactions = new Map();

  constructor(device) {
    this.#device = device;
  }

  get sent() {
    return this.#sent;
  }

  owns({ headers }) {
    return headers?.origin?.startsWith(`${this.#device}-`);
  }

  send(timeline, text) {
    void timeline.send(text, { headers: { origin: `${this.#device}-${++this.#sent}` } });
  }

  edit(timeline, id, text) {
    this.#texts.set(id, text);
    void timeline.edit(id, text);
  }

  retract(timeline, id) {
    this.#texts.set(id, null);
    void timeline.retract(id);
  }

  /** Each device has its own keys, so that no other device undoes its reactions. */
  react(timeline, id, symbol, mine) {
    const key = symbol + this.#device;
    this.#reactions.set(`${id} ${key}`, mine);
    void (mine ? timeline.react(id, key) : timeline.unreact(id, key));
  }

  /** Takes the whole history, as the device's peer reads it. */
  assertStored(messages) {
    const numbers = messages.filter((message) => this.owns(message)).map(({ headers }) => Number(headers.origin.split("-")[1]));
    assert.deepEqual(numbers, [...new Set(numbers)].sort((a, b) => a - b), `the order of device ${this.#device}`);
    const byId = new Map(messages.map((message) => [message.id, message]));
    for (const [id, text] of this.#texts) assert.equal(byId.get(id).retracted ? null : byId.get(id).text, text, `the last edit of ${id}`);
    for (const [reaction, mine] of this.#reactions) {
      const [id, key] = reaction.split(" ");
      const { retracted, reactions = [] } = byId.get(id);
      if (!retracted) assert.equal(reactions.some((each) => each.key === key), mine, `the reaction ${reaction}`);
    }
  }
}
