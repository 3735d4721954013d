import { Room } from "./room.ts";
import type { ChatSession, SessionOptions } from "./session.ts";

/** Beyond this many stores, those that no view shows are dropped. */
const KEPT_MAX = 200;

/** Gives all views the same store for a room. */
export class Rooms {
  readonly #session: ChatSession;
  readonly #isQueue: SessionOptions["isQueue"];
  readonly #rooms = new Map<string, Room>();

  constructor(session: ChatSession, isQueue: SessionOptions["isQueue"]) {
    this.#session = session;
    this.#isQueue = isQueue;
  }

  get(name: string) {
    const known = this.#rooms.get(name);
    if (known) return known;
    if (this.#rooms.size >= KEPT_MAX) this.#dropUnobserved();
    const room = new Room(this.#session, name, this.#isQueue);
    this.#rooms.set(name, room);
    return room;
  }

  /** Reads a room again, as far as it is on the screen. */
  reload(name: string) {
    this.#rooms.get(name)?.reload();
  }

  catchUp() {
    for (const room of this.#rooms.values()) room.catchUp();
  }

  listChanged() {
    for (const room of this.#rooms.values()) if (room.isObserved) room.listChanged();
  }

  #dropUnobserved() {
    for (const [name, room] of this.#rooms) if (!room.isObserved) this.#rooms.delete(name);
  }
}
