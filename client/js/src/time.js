/**
 * @param {number} ms
 * @param {AbortSignal} [signal] ends the sleep early, without an error
 * @returns {Promise<void>}
 */
export function sleep(ms, signal) {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", wake);
      resolve();
    };
    const timer = setTimeout(wake, signal?.aborted ? 0 : ms);
    signal?.addEventListener("abort", wake);
  });
}

/**
 * An exponential delay, of which the upper half is random.
 * @param {number} failures how many attempts failed before the last one
 * @param {number} firstMs
 * @param {number} maxMs
 */
export function backoff(failures, firstMs, maxMs) {
  return Math.min(maxMs, firstMs * 2 ** failures) * (0.5 + Math.random() / 2);
}

/**
 * Returns the wait that a response states, of at most a day.
 * @param {{get: (name: string) => string | null}} headers
 */
export function retryAfterMs(headers) {
  const header = headers.get("Retry-After") ?? "";
  // Without a Date header, the device's clock has to serve.
  const ms = /^[\d.]+$/.test(header) ? Number(header) * 1_000 : parseHttpDate(header) - (parseHttpDate(headers.get("Date") ?? "") || Date.now());
  return ms > 0 ? Math.min(Math.ceil(ms), 86_400_000) : undefined;
}

/**
 * The obsolete asctime format names no time zone, but is in GMT like the others.
 * @param {string} text
 */
function parseHttpDate(text) {
  return Date.parse(/:\d\d \d{4}$/.test(text) ? `${text} GMT` : text);
}

/**
 * Waits until the condition holds or the deadline passes, and returns whether it holds.
 * @param {() => boolean} condition
 * @param {number} deadline on the clock of `performance.now()`
 */
export async function until(condition, deadline) {
  while (!condition() && performance.now() < deadline) await sleep(5);
  return condition();
}
