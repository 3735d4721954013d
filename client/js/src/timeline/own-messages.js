/** @import { TimelineMessage } from "./window.js" */

/**
 * Tells this timeline's pending sends from the messages of the peer's other devices. A message can appear before the outcome of its send
 * tells its id. It then stays hidden until the routers have named the message of each uncertain idempotency key.
 */
export class OwnMessages {
  #host;
  /** Up to this sequence, every message of a pending send is identified. */
  #checkedUpTo = 0;
  #checking = false;

  /**
   * @param {{self: string, name: string, http: import("../http.js").HttpApi, sends: import("./pending.js").PendingSends,
   *     messages: () => TimelineMessage[], changed: () => void}} host
   */
  constructor(host) {
    this.#host = host;
  }

  /** Returns the messages that can be shown without doubling a pending item. */
  visible() {
    const hidden = new Set(this.#unidentified());
    return this.#host.messages().filter((message) => !hidden.has(message));
  }

  /** Asks the routers about the hidden messages. If they cannot answer, the messages stay hidden until the sends have their outcomes. */
  async check() {
    if (this.#checking || this.#unidentified().length === 0) return;
    this.#checking = true;
    try {
      for (let newest = this.#unidentified().at(-1); newest; newest = this.#unidentified().at(-1)) {
        if (!(await this.#identifySends())) return;
        this.#checkedUpTo = newest.sequence;
      }
    } finally {
      this.#checking = false;
      this.#host.changed();
    }
  }

  /** Returns false if the routers did not answer. */
  async #identifySends() {
    const { name, http, sends } = this.#host;
    for (const { key, options } of sends.uncertain) {
      if (!sends.uncertain.some((draft) => draft.key === key)) continue;
      if (!options.idempotencyKey) return false;
      const page = await http.history(name, { idempotency_key: options.idempotencyKey }).catch(() => undefined);
      if (!page) return false;
      if (page.messages.length > 0) sends.identify(key, page.messages[0].id);
    }
    return true;
  }

  #unidentified() {
    const { self, sends, messages } = this.#host;
    const { uncertain } = sends;
    const after = Math.max(this.#checkedUpTo, Math.min(...uncertain.map((draft) => draft.after)));
    return messages().filter(({ id, sequence, sender }) => sequence > after && sender === self && !sends.isIdentified(id));
  }
}
