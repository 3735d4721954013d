// Firefox subscribes at a push service on loopback, which speaks Mozilla's protocol and passes each push on without reading it.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { WebSocketServer } from "ws";
import { channel, PATIENCE_MS, program, urls, user } from "./api.js";
import { signedIn } from "./web-driver.js";

const ORIGIN = `http://127.0.0.1:${process.env.PUSH_PORT}`;

async function startPushService(t) {
  let browser;
  const tell = (message) => browser.send(JSON.stringify(message));
  const server = createServer(async (request, response) => {
    const data = (await buffer(request)).toString("base64url");
    const headers = { encoding: request.headers["content-encoding"] };
    tell({ messageType: "notification", channelID: request.url.slice(1), version: crypto.randomUUID(), data, headers });
    response.writeHead(201).end();
  });
  const sockets = new WebSocketServer({ server });
  sockets.on("connection", (socket) =>
    socket.on("message", (text) => {
      browser = socket;
      const { messageType, channelID } = JSON.parse(text);
      if (messageType === "hello") tell({ messageType, status: 200, uaid: "0".repeat(32), use_webpush: true });
      if (messageType === "register") tell({ messageType, status: 200, channelID, pushEndpoint: `${ORIGIN}/${channelID}` });
      if (messageType === "unregister") tell({ messageType, status: 200, channelID });
    }),
  );
  await once(server.listen(process.env.PUSH_PORT, "127.0.0.1"), "listening");
  t.after(() => {
    sockets.clients.forEach((socket) => socket.terminate());
    server.close().closeAllConnections();
  });
}

/** Runs in a page. */
async function notifications() {
  const shown = await (await navigator.serviceWorker.getRegistration()).getNotifications();
  return shown.map(({ title, body }) => `${title}: ${body}`);
}

test("a closed app shows a notification, and closes it once the message is read", async (t) => {
  const [ann, cat] = [await user("Ann Lee"), await user("Cat Diaz")];
  const general = await channel("general", [ann, cat]);
  await startPushService(t);
  const { driver, find } = await signedIn(t, ann, {
    "dom.push.serverURL": ORIGIN.replace("http", "ws"),
    "dom.push.testing.allowInsecureServerURL": true,
    "dom.push.connection.enabled": true,
    "remote.prefs.recommended": false,
    "permissions.default.desktop-notification": 1,
    "alerts.useSystemBackend": false,
  });
  await driver.wait(() => driver.executeScript(() => localStorage.getItem("peerlink.chat.push")), PATIENCE_MS, "no subscription");
  await driver.get(`${urls[0]}/chat/icon.svg`);

  await (await program(t, cat)).send(general, "Who waters the 🌷?", { mentions: [ann] });

  const shown = () => driver.executeScript(notifications);
  await driver.wait(async () => (await shown()).length > 0, PATIENCE_MS, "no notification");
  assert.deepEqual(await shown(), ["Cat Diaz in #general: Who waters the 🌷?"]);
  await driver.get(`${urls[0]}/chat/#/${general}`);
  await (await find(".message", "Who waters")).click();
  await driver.wait(async () => (await shown()).length === 0, PATIENCE_MS, "the notification stays");
});
