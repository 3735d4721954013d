// Browsers open at most six HTTP/1.1 connections to a host, for all tabs together. Long polls must leave some for other requests.
import { backoff, sleep } from "./time.js";

const LONG_POLLS_MAX = 3;
const SHORT_POLLS_MAX = 2;
const PAUSE_MIN_MS = 50;
const PAUSE_MAX_MS = 1_000;

let longPolls = 0;
let shortPolls = 0;
/** @type {Set<(hasTurn: boolean) => void>} */
const waitingShortPolls = new Set();

/**
 * Makes a request that waits for a result. In a browser, requests beyond the limit do not wait at the router but are repeated.
 * @template T
 * @param {(waitMs: number) => Promise<T>} request must be safe to repeat
 * @param {{waitMs: number, signal: AbortSignal, isFinal: (response: T) => boolean}} options `request` must honour the signal too
 * @returns {Promise<T>} the first final response, or the response at the end of the wait
 */
export async function longPoll(request, { waitMs, signal, isFinal }) {
  if (!("document" in globalThis || "WorkerGlobalScope" in globalThis)) return request(waitMs);
  const deadline = performance.now() + waitMs;
  for (let polls = 0; ; polls++) {
    const remainingMs = Math.ceil(Math.max(0, deadline - performance.now()));
    const release = await reserveConnection();
    if (release) return request(remainingMs).finally(release);
    const response = await inTurn(() => request(0), signal);
    if (isFinal(response) || remainingMs === 0) return response;
    await sleep(Math.min(backoff(polls, PAUSE_MIN_MS, PAUSE_MAX_MS), deadline - performance.now()), signal);
  }
}

/** @returns {Promise<(() => void) | undefined>} the function that ends the reservation; undefined if all connections are taken */
async function reserveConnection() {
  if (longPolls === LONG_POLLS_MAX) return undefined;
  longPolls++;
  for (let index = 0; index < LONG_POLLS_MAX; index++) {
    const unlock = await tryLock(`peerlink-long-poll-${index}`);
    if (unlock) {
      return () => {
        longPolls--;
        unlock();
      };
    }
  }
  longPolls--;
  return undefined;
}

/**
 * Extends the limit to the origin's other tabs. Where a page cannot use Web Locks, it always succeeds.
 * @param {string} name
 * @returns {Promise<(() => void) | undefined>}
 */
function tryLock(name) {
  return new Promise((resolve) => {
    const hold = (/** @type {unknown} */ lock) => (lock ? new Promise((unlock) => resolve(() => unlock(undefined))) : resolve(undefined));
    const request = async () => globalThis.navigator.locks.request(name, { ifAvailable: true }, hold);
    request().catch(() => resolve(() => {}));
  });
}

/**
 * Queues short polls here, so that they do not fill the browser's queue ahead of other requests.
 * @template T
 * @param {() => Promise<T>} request
 * @param {AbortSignal} signal
 */
async function inTurn(request, signal) {
  if (signal.aborted) return request();
  if (shortPolls < SHORT_POLLS_MAX) shortPolls++;
  else if (!(await awaitTurn(signal))) return request();
  try {
    return await request();
  } finally {
    const [next] = waitingShortPolls;
    if (next) next(true);
    else shortPolls--;
  }
}

/**
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} false if the signal ended the wait
 */
function awaitTurn(signal) {
  return new Promise((resolve) => {
    const abort = () => end(false);
    const end = (/** @type {boolean} */ hasTurn) => {
      waitingShortPolls.delete(end);
      signal.removeEventListener("abort", abort);
      resolve(hasTurn);
    };
    waitingShortPolls.add(end);
    signal.addEventListener("abort", abort);
  });
}
