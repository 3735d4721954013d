// A push service on loopback that accepts every push.
import { createECDH, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";

export class PushService {
  /**
   * When each member's first push arrived, by `performance.now`.
   * @type {Map<number, number>}
   */
  arrivals = new Map();
  pushes = 0;
  #port;
  #server = createServer((request, response) => {
    this.pushes++;
    this.arrivals.getOrInsert(Number(request.url?.slice(1)), performance.now());
    request.resume().on("end", () => response.writeHead(201).end());
  });

  /** @param {number} port */
  constructor(port) {
    this.#port = port;
    this.origin = `http://127.0.0.1:${port}`;
  }

  async start() {
    await once(this.#server.listen(this.#port, "127.0.0.1"), "listening");
  }

  /**
   * Returns the body of `PUT /v1/me/push` for a member's new device.
   * @param {number} index
   * @param {string} appUrl
   */
  subscription(index, appUrl) {
    const p256dh = createECDH("prime256v1").generateKeys("base64url");
    return { endpoint: `${this.origin}/${index}`, p256dh, auth: randomBytes(16).toString("base64url"), app_url: appUrl };
  }

  stop() {
    this.#server.close().closeAllConnections();
  }
}
