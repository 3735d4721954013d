// The part of `fetch` that the clients use. The built-in one needs so much CPU time that it would slow down the server beside it.
import { Agent, request } from "node:http";

/** An idle connection closes before the server would close it. */
const IDLE_MS = 20_000;

/**
 * Returns a `fetch` whose callers share a pool of connections.
 * @param {number} maxSockets further requests wait for a connection
 * @returns {typeof fetch}
 */
export function lightFetch(maxSockets) {
  const agent = new Agent({ keepAlive: true, maxSockets, maxFreeSockets: maxSockets, timeout: IDLE_MS });
  return (url, { method, headers, body, signal } = {}) =>
    new Promise((resolve, reject) => {
      const fail = (/** @type {unknown} */ cause) => reject(new TypeError("fetch failed", { cause }));
      const fields = Object.fromEntries(headers instanceof Headers ? headers : new Headers(headers));
      // Node.js sends the body of a DELETE without framing unless it has a length.
      if (body) fields["content-length"] = String(Buffer.byteLength(/** @type {string | Uint8Array} */ (body)));
      const outgoing = request(String(url), { agent, method, headers: fields }, (incoming) => {
        /** @type {Buffer[]} */
        const chunks = [];
        incoming.on("data", (chunk) => chunks.push(chunk));
        incoming.on("error", fail);
        incoming.on("end", () => {
          signal?.removeEventListener("abort", abort);
          resolve(responseOf(incoming, Buffer.concat(chunks).toString()));
        });
      });
      function abort() {
        reject(signal?.reason);
        outgoing.destroy();
      }
      signal?.addEventListener("abort", abort);
      outgoing.on("error", fail);
      outgoing.end(body);
    });
}

/**
 * @param {import("node:http").IncomingMessage} incoming
 * @param {string} text
 */
function responseOf({ statusCode: status = 0, headers }, text) {
  return /** @type {Response} */ ({
    status,
    ok: status >= 200 && status < 300,
    headers: { get: (name) => headers[name.toLowerCase()]?.toString() ?? null },
    text: async () => text,
  });
}
