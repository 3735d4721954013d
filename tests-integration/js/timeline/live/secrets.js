import assert from "node:assert/strict";
import { unique } from "../support.js";

/**
 * Knows who may learn each text, reaction key, display name and mention, and checks the signals against that. Each secret has a unique
 * marker, which the check finds in any field of a signal. A right is granted before the request that gives it, and lasts, because a signal
 * can arrive late.
 */
export class Secrets {
  /** Signals can carry the display names of another test's users. */
  #prefix = unique("secret");
  #pattern = new RegExp(`${this.#prefix}-\\d+-`, "g");
  #readers = new Map();
  /** By message id: the sender, and the mentions that the routers must have dropped because of a block. */
  #dropped = new Map();
  #mentions = [];
  #leaks = [];
  #markersSeen = 0;

  /** Returns the marker of a new secret. */
  create(readers) {
    const marker = `${this.#prefix}-${this.#readers.size}-`;
    this.#readers.set(marker, new Set(readers));
    return marker;
  }

  reveal(marker, reader) {
    this.#readers.get(marker).add(reader);
  }

  dropMentions(id, sender, names) {
    if (names.length > 0) this.#dropped.set(id, { sender, names });
  }

  /** Call it when the signal arrives. */
  inspect(reader, signal) {
    for (const { value, conversation } of walk(signal)) {
      if (typeof value === "string") this.#inspectText(reader, value, signal);
      // The signal can arrive before the response that has the message's id.
      else if (value?.mentions) this.#mentions.push({ reader, ids: idsOf(value, conversation), names: value.mentions, signal });
    }
  }

  assertKept() {
    assert.deepEqual(this.#leaks, []);
    for (const { reader, ids, names, signal } of this.#mentions) {
      assert.ok(ids.length > 0, `the test cannot tell whose mentions these are: ${JSON.stringify(signal)}`);
      for (const { sender, names: dropped } of ids.flatMap((id) => this.#dropped.get(id) ?? [])) {
        // The sender would learn of the block if a name were missing.
        const expected = reader === sender ? dropped : [];
        const shown = dropped.filter((name) => names.includes(name));
        assert.deepEqual(shown, expected, `the dropped mentions that ${reader} gets in ${JSON.stringify(signal)}`);
      }
    }
  }

  /** How much the checks had to work with. */
  get coverage() {
    return {
      "secrets in signals": this.#markersSeen,
      "mentions in signals": this.#mentions.length,
      "dropped mentions": this.#dropped.size,
    };
  }

  #inspectText(reader, text, signal) {
    const decoded = Buffer.from(text, "base64").toString("latin1");
    for (const [marker] of `${text} ${decoded}`.matchAll(this.#pattern)) {
      this.#markersSeen++;
      if (!this.#readers.get(marker).has(reader)) this.#leaks.push(`${reader} got ${marker} in ${JSON.stringify(signal)}`);
    }
  }
}

/** Yields each value within a signal, with the conversation that the nearest enclosing object names. */
function* walk(value, outer) {
  const conversation = value?.conversation ?? outer;
  yield { value, conversation };
  if (typeof value === "object") for (const inner of Object.values(value ?? {})) yield* walk(inner, conversation);
}

/** The ids of a run of messages, or of a single one. */
function idsOf({ first_sequence: run, sequence, bodies }, conversation) {
  const first = Number(run ?? sequence);
  if (!first || !conversation) return [];
  return Array.from({ length: bodies?.length ?? 1 }, (_, index) => `${conversation}/${first + index}`);
}
