// Keeps photos in a folder. A message holds only their keys, and the routers decide who may see them and how long they stay.
import { randomUUID } from "node:crypto";
import { mkdirSync, readdirSync } from "node:fs";
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PeerLinkError } from "peerlink";
import type { BackEnd, FollowEvent, HttpApi, StoredMessage } from "peerlink";
import { attachmentsOf, type Attachment } from "./attachments.js";
import { Refusal } from "./refusal.js";

const MIB = 1 << 20;
const LIMITS = { photo: 5 * MIB, user: 100 * MIB, folder: 1024 * MIB };
/** A small photo counts as this many bytes, which limits the number of files. */
const COST_MIN = 16 << 10;
const UNUSED_MS = 86_400_000;

/** The first bytes of each accepted format. SVG is missing, because it can contain scripts. */
const SIGNATURES = {
  jpeg: /^ffd8ff/,
  png: /^89504e470d0a1a0a/,
  gif: /^474946383[79]61/,
  webp: /^52494646.{8}57454250/,
};

interface Photo {
  attachment: Attachment;
  uploader: string;
  room: string;
  /** The time of the upload, or of the last attempt to send it. */
  usedAt: number;
  /** The idempotency key of the one send that may use the photo. */
  claim?: string;
  /** Recorded here, because a retracted message no longer has its headers. */
  messageId?: string;
}

type Reader = Pick<HttpApi, "message">;
type Upload = Pick<Photo, "uploader" | "room"> &
  Pick<Attachment, "size" | "width" | "height">;

export class Photos {
  /** Each record is also in the file KEY.json. With several replicas, use your database and an object store. */
  readonly #photos = new Map<string, Photo>();
  readonly #uploads = new Set<Upload>();

  constructor(
    private readonly folder: string,
    private readonly routers: Reader & Pick<BackEnd, "feed">,
    private readonly limits = LIMITS,
  ) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const files = new Set(readdirSync(folder));
    for (const file of files) {
      const path = join(folder, file);
      if (file.endsWith(".json")) {
        const photo = JSON.parse(readFileSync(path, "utf8")) as Photo;
        this.#photos.set(photo.attachment.key, photo);
      } else if (!files.has(`${file}.json`)) {
        rmSync(path); // A crash interrupted its upload or its deletion.
      }
    }
  }

  /** Stores the bytes, which must have the announced size. */
  async add(upload: Upload, bytes: AsyncIterable<Buffer>): Promise<Attachment> {
    const { uploader, room, size, width, height } = upload;
    this.#requireSpace(upload);
    const key = randomUUID();
    this.#uploads.add(upload);
    try {
      const format = await copy(bytes, size, join(this.folder, key));
      // The file's own name would be a text that nobody has checked.
      const [name, type] = [`photo.${format}`, `image/${format}`];
      const attachment = { key, name, type, size, width, height };
      this.#save({ attachment, uploader, room, usedAt: Date.now() });
      return attachment;
    } catch (error) {
      this.#delete(key);
      throw error;
    } finally {
      this.#uploads.delete(upload);
    }
  }

  /** Reserves a user's uploads for one send, and returns the entries for its header. A repeat gets the same entries. */
  claim(keys: string[], user: string, room: string, claim: string) {
    const photos = keys.map((key) => {
      const photo = this.#photos.get(key);
      const isOwn = photo?.uploader === user && photo.room === room;
      if (isOwn && (photo.claim ?? claim) === claim) return photo;
      throw new Refusal("Attach the photo again.");
    });
    for (const photo of photos)
      this.#save({ ...photo, claim, usedAt: Date.now() });
    return photos.map((photo) => photo.attachment);
  }

  /** Records the message that shows these photos. */
  bind(keys: string[], messageId: string) {
    for (const key of keys) {
      const photo = this.#photos.get(key);
      if (photo && !photo.messageId) this.#save({ ...photo, messageId });
    }
  }

  /** Finds a photo for a user. `reader` has that user's JWT, so the routers apply their own rules. */
  async find(key: string, messageId: string, reader: Reader) {
    const photo = this.#photos.get(key);
    if (!photo) return undefined;
    const message = await read(reader, messageId);
    if (!message || !shows(message, photo)) return undefined;
    return photo.attachment;
  }

  /** The handler of a feed reader. An erasure retracts the user's messages, or resets the room. */
  async onEvent(event: FollowEvent) {
    if (event.type === "message" || event.type === "changed") {
      const { message } = event;
      // The back end may have missed the result of its own send.
      for (const { key } of attachmentsOf(message.headers)) {
        const photo = this.#photos.get(key);
        if (photo && shows(message, photo)) this.bind([key], message.id);
      }
      if (!message.retracted) return;
      for (const [key, photo] of this.#photos)
        if (photo.messageId === message.id) this.#delete(key);
    } else if (event.type === "reset") {
      // A reset does not say which messages are gone.
      await this.sweep(event.group);
    }
  }

  /** Deletes unused uploads, and the photos of messages that are gone. Trimming causes no event, so call this regularly. */
  async sweep(room?: string) {
    for (const [key, photo] of this.#photos) {
      if (room && photo.room !== room) continue;
      const isObsolete = photo.messageId
        ? await this.#isGone(photo.messageId, photo)
        : Date.now() - photo.usedAt >= UNUSED_MS;
      if (isObsolete) this.#delete(key);
    }
  }

  async #isGone(messageId: string, photo: Photo) {
    const message = await read(this.routers, messageId);
    if (message) return !shows(message, photo);
    // A back end without its grant finds no message either. This request then fails, and the photos stay.
    await this.routers.feed({ group: photo.room });
    return true;
  }

  #requireSpace({ uploader, size }: Upload) {
    if (!(size <= this.limits.photo))
      throw new Refusal(`A photo can have ${this.limits.photo / MIB} MiB.`);
    let all = Math.max(size, COST_MIN);
    let own = all;
    for (const other of [...this.#photos.values(), ...this.#uploads]) {
      const { size } = "attachment" in other ? other.attachment : other;
      all += Math.max(size, COST_MIN);
      if (other.uploader === uploader) own += Math.max(size, COST_MIN);
    }
    if (own > this.limits.user || all > this.limits.folder)
      throw new Refusal("There is no space for more photos.");
  }

  #save(photo: Photo) {
    const path = join(this.folder, photo.attachment.key);
    writeFileSync(`${path}.new`, JSON.stringify(photo), { flush: true });
    renameSync(`${path}.new`, `${path}.json`);
    this.#photos.set(photo.attachment.key, photo);
  }

  #delete(key: string) {
    this.#photos.delete(key);
    for (const file of [`${key}.json`, key])
      rmSync(join(this.folder, file), { force: true });
  }
}

/** Whoever learns a key can write it into a header, so the sender and the room must match too. */
function shows(message: StoredMessage, { attachment, uploader, room }: Photo) {
  return (
    message.sender === uploader &&
    message.group === room &&
    attachmentsOf(message.headers).some(({ key }) => key === attachment.key)
  );
}

/** Returns undefined if the message is gone, or hidden from the reader. An outage is an error. */
async function read(reader: Reader, id: string) {
  try {
    return await reader.message(id);
  } catch (error) {
    const isMissing =
      error instanceof PeerLinkError &&
      (error.category === "NOT_FOUND" || error.code === "NOT_A_MEMBER");
    if (isMissing) return undefined;
    throw error;
  }
}

/** Writes an upload to a file, and returns its format. The type that the browser states proves nothing. */
async function copy(bytes: AsyncIterable<Buffer>, size: number, path: string) {
  let received = 0;
  let start = "";
  async function* checked() {
    for await (const chunk of bytes) {
      start += chunk.toString("hex", 0, Math.max(12 - received, 0));
      received += chunk.length;
      if (received > size) break;
      yield chunk;
    }
  }
  await writeFile(path, checked(), { flush: true });
  if (received !== size) throw new Refusal("The upload has another size.");
  const format = Object.entries(SIGNATURES).find(([, is]) => is.test(start));
  if (!format) throw new Refusal("Attach a JPEG, PNG, GIF or WebP image.");
  return format[0];
}
