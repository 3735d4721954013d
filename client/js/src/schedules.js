// Converts scheduled sends between the public types and the JSON form of session.proto.
import { fromRouter } from "./errors.js";
import { number, sendRequest } from "./messages.js";

/** @import { SendOptions } from "./messages.js" */
/** @import { AcceptedSchedule } from "./wire.js" */

/**
 * When a message is due, at most 365 days ahead. `delayMs` counts on the cluster's clock, and an `at` in the past means now.
 * @typedef {{delayMs: number, at?: undefined} | {at: Date, delayMs?: undefined}} Due
 */

/** @typedef {SendOptions & Due} ScheduleOptions */

/**
 * The result of a send has a `state`. It is SCHEDULED, unless the send repeats the idempotency key of a schedule that has ended.
 * @typedef {{schedule: string, conversation: string, dueAt: Date, state?: "SCHEDULED" | "SENT" | "FAILED" | "CANCELLED", id?: string,
 *     error?: import("./errors.js").PeerLinkError}} Scheduled
 */

/**
 * @param {string} to
 * @param {string | Uint8Array} content
 * @param {ScheduleOptions} options
 */
export function scheduleRequest(to, content, { delayMs, at, ...options }) {
  if ((delayMs === undefined) === (at === undefined)) throw new TypeError("a schedule needs either delayMs or at");
  const schedule = delayMs === undefined ? { at_ms: timeOf(at) } : { delay_ms: delayOf(delayMs) };
  const item = sendRequest(to, content, options);
  return { ...item, request: { send: { ...item.request.send, schedule } } };
}

/**
 * @param {AcceptedSchedule} accepted
 * @returns {Scheduled}
 */
export function toScheduled({ schedule, conversation, due_at_ms: dueAt, sequence, error, cancelled }) {
  const accepted = { schedule: String(schedule), conversation, dueAt: new Date(number(dueAt)) };
  if (error) return { ...accepted, state: "FAILED", error: fromRouter(error) };
  if (number(sequence) > 0) return { ...accepted, state: "SENT", id: `${conversation}/${sequence}` };
  return { ...accepted, state: cancelled ? "CANCELLED" : "SCHEDULED" };
}

/** @param {unknown} at */
function timeOf(at) {
  if (!(at instanceof Date) || Number.isNaN(at.getTime())) throw new TypeError("at must be a valid Date");
  if (at.getTime() < Date.now()) console.warn(`PeerLink: ${at.toISOString()} is in the past, so the message is sent now`);
  return String(at.getTime());
}

/** @param {number} delayMs */
function delayOf(delayMs) {
  if (typeof delayMs !== "number" || !(delayMs >= 0 && delayMs <= Number.MAX_SAFE_INTEGER)) {
    throw new RangeError("delayMs must be a number of milliseconds that is not negative");
  }
  return String(Math.ceil(delayMs));
}
