import { forget, Saved, savedKeys } from "@peerlink/ui/saved.ts";
import { Store } from "@peerlink/ui/store.ts";

export interface Draft {
  text: string;
  /** The people that were chosen for a mention, as pairs of a display name and the person. */
  picked: [string, string][];
  /** The id of the quoted message. */
  quote?: string;
}

export const NO_DRAFT: Draft = { text: "", picked: [] };

/** The unfinished input of each room and thread. It survives a reload. */
export class Drafts extends Store {
  #prefix;
  #drafts: Map<string, Draft> = new Map();

  /** @param storage the prefix of the user's saved values */
  constructor(storage: string) {
    super();
    this.#prefix = `${storage}draft.`;
    for (const key of savedKeys(this.#prefix)) {
      this.#drafts.set(key.slice(this.#prefix.length), new Saved("localStorage", key, NO_DRAFT).value);
    }
  }

  /** @param key a room's name, followed by a slash and the root for a thread */
  get(key: string) {
    return this.#drafts.get(key) ?? NO_DRAFT;
  }

  set(key: string, draft: Draft) {
    const existed = this.#drafts.has(key);
    if (draft.text || draft.quote) {
      this.#drafts.set(key, draft);
      new Saved("localStorage", this.#prefix + key, NO_DRAFT).value = draft;
    } else {
      this.#drafts.delete(key);
      forget(this.#prefix + key);
    }
    if (existed !== this.#drafts.has(key)) this.changed();
  }
}
