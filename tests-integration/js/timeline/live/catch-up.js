/** Follows one stream, to compose what its router would send after it has dropped signals. session.proto describes that at `Signal`. */
export class CatchUp {
  #selected = [];
  /** By watched channel: the last full update. */
  #updates = new Map();
  /** The channels whose `watch_ended` was dropped. */
  #unreportedEnds = new Set();
  #blocks;

  /** The router answers a new selection with the ends that still apply. */
  select({ channels = [] }) {
    this.#selected = channels;
    this.#unreportedEnds.clear();
    for (const name of this.#updates.keys()) if (!channels.includes(name)) this.#updates.delete(name);
  }

  observe({ updated, watch_ended: ended, blocks }, passed) {
    if (updated && !updated.brief && this.#selected.includes(updated.conversation)) this.#updates.set(updated.conversation, updated);
    if (ended) this.#updates.delete(ended.conversation);
    if (ended && !passed) this.#unreportedEnds.add(ended.conversation);
    this.#blocks = blocks ?? this.#blocks;
  }

  /** Returns the ends of watches, the blocks, the positions of the watched channels, and then `watching`. */
  take() {
    const ends = [...this.#unreportedEnds].map((conversation) => ({ watch_ended: { conversation } }));
    this.#unreportedEnds.clear();
    const blocks = this.#blocks ? [{ blocks: this.#blocks }] : [];
    const positions = [...this.#updates.values()].map(({ conversation, last_sequence, revision, trimmed_up_to }) => ({
      updated: { conversation, last_sequence, previous_revision: revision, revision, trimmed_up_to },
    }));
    return [...ends, ...blocks, ...positions, { watching: {} }];
  }
}
