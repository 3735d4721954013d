import { once } from "node:events";
import { connect, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const PACKET_BYTES = 1_400;

/** Starts a loopback proxy whose connections share one bandwidth limit in each direction, and returns its URL. The limit may change. */
export async function slowLink(t, url, limit) {
  const { hostname, port } = new URL(url);
  const sockets = new Set();
  const [up, down] = [{ freeAt: 0 }, { freeAt: 0 }];
  const copy = async (from, to, direction) => {
    for await (const chunk of from) {
      for (let start = 0; start < chunk.length && !to.destroyed; start += PACKET_BYTES) {
        const packet = chunk.subarray(start, start + PACKET_BYTES);
        direction.freeAt = Math.max(direction.freeAt, performance.now()) + (1_000 * packet.length) / limit.bytesPerSecond;
        await sleep(direction.freeAt - performance.now());
        to.write(packet);
      }
    }
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ host: hostname, port, noDelay: true });
    for (const socket of [near, far]) sockets.add(socket.on("error", () => {}));
    copy(near, far, up).catch(() => {}).then(() => far.destroy());
    copy(far, near, down).catch(() => {}).then(() => near.end());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return `http://127.0.0.1:${server.address().port}`;
}
