// The saved form of a timeline.
import { parseId } from "../messages.js";

/**
 * @typedef {{revision?: string | null, window: import("./window.js").SavedWindow, pending: import("./pending.js").SavedSend[],
 *     changes?: import("./changes.js").SavedChange[]}} SavedState
 */

/**
 * One send or change that the routers have not accepted. Apart from `key` and `error`, its content is private to the client.
 * @typedef {{key: string, error?: string, send?: import("./pending.js").SavedSend, change?: import("./changes.js").SavedChange}} UnfinishedWrite
 */

/** Releases may add fields without changing it. */
const FORMAT = 1;

/**
 * @param {string | null | undefined} saved
 * @param {string} owner the peer, the conversation and the thread
 * @returns {SavedState | undefined}
 */
export function parseSaved(saved, owner) {
  try {
    const state = JSON.parse(saved ?? "null");
    return state?.label === `${FORMAT} ${owner}` ? state : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Fills the room with the pending sends and changes, and then with the newest messages, which the routers can supply again.
 * @param {Required<Omit<SavedState, "revision">> & SavedState} state
 * @param {string} owner
 * @param {number} maxLength
 * @returns {{text: string, omitted: number}} `omitted` counts the sends and changes that do not fit
 */
export function serialize(state, owner, maxLength) {
  const label = `${FORMAT} ${owner}`;
  const { messages } = state.window;
  const frame = { ...state, window: { ...state.window, messages: [], verified: Number.MAX_SAFE_INTEGER, hasOlder: false }, pending: [], changes: [] };
  let room = maxLength - JSON.stringify({ label, ...frame }).length;
  if (room < 0) throw new RangeError(`maxLength must be at least ${maxLength - room}`);
  const fits = (/** @type {unknown} */ item) => {
    const length = maxLength === Infinity ? 0 : JSON.stringify(item).length + 1;
    return length <= room && (room -= length) >= 0;
  };
  const [pending, changes] = [state.pending.filter(fits), state.changes.filter(fits)];
  let first = messages.length;
  while (first > 0 && fits(messages[first - 1])) first--;
  const dropped = first > 0 && { hasOlder: true, verified: Math.max(state.window.verified, parseId(messages[first - 1].id).sequence) };
  const window = { ...state.window, messages: messages.slice(first), ...dropped };
  const omitted = state.pending.length + state.changes.length - pending.length - changes.length;
  return { text: JSON.stringify({ label, ...state, window, pending, changes }), omitted };
}
