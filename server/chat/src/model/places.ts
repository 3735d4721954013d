import { ReadProgress } from "./read-progress.ts";
import type { TimelinePlace } from "./timelines.ts";

/** A message, and the distance in pixels from the top of the list to its end. */
export interface Position {
  sequence: number;
  offset: number;
}

const KEPT_MAX = 200;

const keyOf = ({ name, thread }: TimelinePlace) => `${name}/${thread}`;

/** Sets a value, and drops the one that was set longest ago if the map is full. */
function keep<T>(map: Map<string, T>, key: string, value: T) {
  map.delete(key);
  map.set(key, value);
  if (map.size > KEPT_MAX) map.delete(map.keys().next().value ?? "");
  return value;
}

/** What a session remembers of the rooms and threads that the user has opened. */
export class Places {
  readonly #self: string;
  readonly #progress = new Map<string, ReadProgress>();
  readonly #positions = new Map<string, Position>();

  constructor(self: string) {
    this.#self = self;
  }

  progressIn(place: TimelinePlace) {
    return keep(this.#progress, keyOf(place), this.#progress.get(keyOf(place)) ?? new ReadProgress(this.#self));
  }

  /** Returns where a list was when the user last had this address open. */
  positionAt(place: TimelinePlace, address: string) {
    return this.#positions.get(`${keyOf(place)} ${address}`);
  }

  remember(place: TimelinePlace, address: string, position: Position) {
    keep(this.#positions, `${keyOf(place)} ${address}`, position);
  }
}
