import { Store } from "@peerlink/ui/store.ts";
import { nextOrder, type Records } from "./records.ts";
import { Refusal } from "./words.ts";

export interface Draft {
  text: string;
  /** The people that were chosen for a mention, as pairs of a display name and the person. */
  picked: [string, string][];
  /** The id of the quoted message. */
  quote?: string;
}

export interface Attachment {
  body: Uint8Array<ArrayBuffer>;
  contentType: string;
  headers: Record<string, string>;
  /** Tells the sender what the file has lost. */
  note?: string;
}

export const NO_DRAFT: Draft = { text: "", picked: [] };

const ATTACHMENTS_MAX = 10;

/** Returns the key of the draft in a room or a thread. */
export const draftKey = ({ name, thread }: { name: string; thread?: number | "none" }) =>
  thread === "none" ? name : `${name}/${thread}`;

/** The unfinished input of each room and thread: a text, its attachments, and the edits of earlier messages. */
export class Drafts extends Store {
  readonly #records: Records;

  constructor(records: Records) {
    super();
    this.#records = records;
    records.subscribe(() => this.changed());
  }

  /** Whether the browser has failed to save some of the unsent work. */
  get isUnsaved() {
    return this.#records.isUnsaved;
  }

  has(key: string) {
    return this.get(key) !== NO_DRAFT || this.files(key).length > 0;
  }

  get(key: string) {
    return this.#records.get<Draft>(`draft.${key}`) ?? NO_DRAFT;
  }

  /** Notifies the listeners only if the draft begins or ends, and not for each keystroke. */
  set(key: string, draft: Draft) {
    const existed = this.get(key) !== NO_DRAFT;
    const exists = Boolean(draft.text || draft.quote);
    this.#records.set(`draft.${key}`, exists && draft);
    if (existed !== exists) this.changed();
  }

  files(key: string) {
    return this.#records.list<Attachment>(`file.${key} `).map(({ key: id, value: attachment }) => ({ id, attachment }));
  }

  /** Throws unless the draft can take this many more files. */
  requireRoom(key: string, count: number) {
    if (this.files(key).length + count > ATTACHMENTS_MAX) {
      throw new Refusal(`Attach at most ${ATTACHMENTS_MAX} files at a time.`);
    }
  }

  attach(key: string, attachment: Attachment) {
    this.requireRoom(key, 1);
    if (!this.#records.hasRoomFor(attachment.body.length)) {
      throw new Refusal("Too many files are waiting on this device. Send or remove some first.");
    }
    this.#records.set(`file.${key} ${nextOrder()}`, attachment);
    this.changed();
  }

  detach(id: string) {
    this.#records.set(id, false);
    this.changed();
  }

  /** Returns the unfinished edits in a room or a thread. */
  edits(key: string) {
    return this.#records.list<{ id: string; text: string }>(`draft.${key} `).map(({ value }) => value);
  }

  /** @param text undefined if the edit is over */
  setEdit(key: string, id: string, text: string | undefined) {
    this.#records.set(`draft.${key} ${id}`, text !== undefined && { id, text });
    if (text === undefined) this.changed();
  }
}
