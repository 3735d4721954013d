// Turns a draft into messages, and tells the sender of anyone whom they will not reach.
import type { SendOptions, Timeline } from "peerlink";
import { Addressees, MENTIONS_MAX } from "./addressees.ts";
import { type Draft, draftKey, NO_DRAFT } from "./drafts.ts";
import { loadEmoji, needsEmoji, withEmoji } from "./emoji.ts";
import { mentionsIn } from "./mentions.ts";
import { MARKDOWN, mediaType, type Message, readMessage } from "./messages.ts";
import type { Room } from "./room.ts";
import type { ChatSession } from "./session.ts";
import { Refusal } from "./words.ts";

/** A message waits this long for the names and the emoji in its text. */
const LOOKUP_MS_MAX = 3_000;
const LIST = new Intl.ListFormat("en");

export const hasMentions = (room: Room) => room.isGroup && !room.isQueue;

async function inTime(lookups: Promise<unknown>[]) {
  const { promise: timeout, resolve } = Promise.withResolvers();
  const timer = setTimeout(resolve, LOOKUP_MS_MAX);
  await Promise.race([Promise.allSettled(lookups), timeout]);
  clearTimeout(timer);
}

/** One attempt to send what is in the box of a room or a thread. */
export class Sending {
  readonly #session: ChatSession;
  readonly #room: Room;
  readonly #timeline: Timeline;
  readonly #key: string;
  readonly #draft: Draft;
  readonly #addressees: Addressees | undefined;
  #quotedAuthor: string | undefined;

  constructor(session: ChatSession, room: Room, timeline: Timeline) {
    this.#session = session;
    this.#room = room;
    this.#timeline = timeline;
    this.#key = draftKey(timeline);
    this.#draft = session.drafts.get(this.#key);
    this.#addressees = hasMentions(room) ? new Addressees(session.people, room.name, this.#draft) : undefined;
    this.#quotedAuthor = timeline.items.find((item) => !item.pending && item.id === this.#draft.quote)?.sender;
  }

  /** The options of the text, with the mentions that are known by now. */
  get options() {
    const author = this.#quotedAuthor === this.#session.name ? undefined : this.#quotedAuthor;
    const mentions = this.#addressees ? [...new Set([...this.#addressees.mentioned, ...(author ? [author] : [])])] : [];
    const contentType = this.#room.isQueue ? undefined : MARKDOWN;
    return { contentType, inReplyTo: this.#draft.quote, mentions, thread: this.#timeline.root };
  }

  /**
   * Moves the draft into the outbox, at once unless something in it must be looked up. What the user adds meanwhile
   * stays in the box. What cannot be sent stays there too.
   */
  async run() {
    const { drafts, timelines } = this.#session;
    const files = drafts.files(this.#key).map(({ id }) => id);
    const release = timelines.keep(this.#timeline);
    try {
      const lookups = this.#lookUp();
      if (lookups.length > 0) await inTime(lookups);
      if (drafts.get(this.#key).text.startsWith(this.#draft.text)) this.#send(files);
    } finally {
      release();
    }
  }

  #lookUp() {
    const { text, quote } = this.#draft;
    const lookups: Promise<unknown>[] = !this.#room.isQueue && needsEmoji(text) ? [loadEmoji(this.#session)] : [];
    if (!this.#addressees || !this.#session.connected) return lookups;
    if (quote && !this.#quotedAuthor) {
      lookups.push(readMessage(this.#session, quote).then(({ sender }) => (this.#quotedAuthor = sender)));
    }
    return [...lookups, ...this.#addressees.lookUp()];
  }

  #send(files: string[]) {
    const { drafts, overlays } = this.#session;
    const { text } = this.#draft;
    const { contentType, ...firstOptions } = this.options;
    if (firstOptions.mentions.length > MENTIONS_MAX) {
      throw new Refusal(`A message can mention at most ${MENTIONS_MAX} people. Remove some.`);
    }
    // The quotation and the mentions belong to the first message.
    let options: SendOptions = firstOptions;
    if (text.trim()) {
      if (!this.#post((this.#room.isQueue ? text : withEmoji(text)).trimEnd(), { ...options, contentType })) return;
      options = {};
    }
    const current = drafts.get(this.#key);
    const added = current.text.slice(text.length);
    const quote = current.quote === this.#draft.quote ? undefined : current.quote;
    drafts.set(this.#key, { text: added, picked: added ? current.picked : NO_DRAFT.picked, quote });
    for (const { id, attachment } of drafts.files(this.#key).filter(({ id }) => files.includes(id))) {
      const { body, contentType, headers } = attachment;
      if (!this.#post(body, { ...options, contentType, headers })) break;
      drafts.detach(id);
      options = {};
    }

    const unclear = this.#addressees?.unclear.map((word) => `“@${word}”`) ?? [];
    if (unclear.length > 0) {
      const advice = this.#session.connected ? "Type @ and choose from the list." : "Names need a connection.";
      overlays.toast(`${LIST.format(unclear)} notified nobody. ${advice}`);
    }
  }

  /** Returns whether the outbox has taken the message. */
  #post(content: string | Uint8Array, options: SendOptions) {
    const before = this.#timeline.unfinished.length;
    this.#timeline
      .send(content, options)
      .then((sent) => sent && this.#reportMissed(sent.id, options.mentions ?? []), this.#session.overlays.fail);
    return this.#timeline.unfinished.length > before;
  }

  /** The routers drop the mentions of those who are not members. */
  async #reportMissed(id: string, mentions: readonly string[]) {
    const { people, overlays, name: self } = this.#session;
    const others = mentions.filter((peer) => peer !== self);
    const stored = others.length > 0 && (await readMessage(this.#session, id).catch(() => undefined));
    if (!stored || stored.retracted) return;
    const names = others.filter((peer) => !stored.mentions?.includes(peer)).map((peer) => people.nameOf(peer));
    if (names.length === 0) return;
    const [is, was] = names.length === 1 ? ["is", "was"] : ["are", "were"];
    overlays.toast(`${LIST.format(names)} ${is} not in ${this.#room.title}, and ${was} not notified.`);
  }
}

/** Returns an edit's text as it is sent. An edit cannot add a mention, so its author is told of one. */
export async function finishEdit(session: ChatSession, room: Room, message: Message, text: string) {
  const { people, overlays } = session;
  const named = (typed: string) => (hasMentions(room) ? mentionsIn(typed, [], people.unique()) : []);
  const lookups =
    hasMentions(room) && session.connected ? new Addressees(people, room.name, { text, picked: [] }).lookUp() : [];
  void inTime(lookups).then(() => {
    const before = [...(message.mentions ?? []), ...named(message.text)];
    const added = named(text).filter((peer) => !before.includes(peer));
    const names = LIST.format(added.map((peer) => people.nameOf(peer)));
    if (names) overlays.toast(`An edit notifies nobody. Send a new message to reach ${names}.`);
  });
  if (mediaType(message.contentType) !== mediaType(MARKDOWN)) return text;
  if (needsEmoji(text)) await inTime([loadEmoji(session)]);
  return withEmoji(text);
}
