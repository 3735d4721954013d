// The back end. It logs users in, makes a chat for each order, checks each text, serves photos, and receives the requests for pushes.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import express, { type ErrorRequestHandler, type Request } from "express";
import { SignJWT } from "jose";
import { connect, HttpApi, PeerLinkError } from "peerlink";
import type { SendOptions, WebhookPayload } from "peerlink";
import { Webhook } from "standardwebhooks";
import { startAssistant } from "./assistant.js";
import { attachmentsOf } from "./attachments.js";
import { Photos } from "./photos.js";
import { Refusal } from "./refusal.js";
import { search } from "./search.js";

const [BUYER, SELLER] = ["alice", "bob"];
const GOODS = ["Blue bicycle", "Oak desk", "Film camera"];
const PHONE_NUMBER = /(\d[ ()-]*){7}/;
const SUSPENSION_MS = 60_000;
const CHANNEL = "town-square";
const SWEEP_MS = 600_000;

export async function startBackEnd({
  urls,
  token,
  secret,
  port,
  photoFolder,
}: {
  urls: string[];
  token: string;
  secret: string;
  port: number;
  photoFolder: string;
}) {
  const market = await connect({ url: urls, token });
  const issuer = market.http.backEnd("market");
  const offences = new Map<string, number>();

  for (const user of [BUYER, SELLER]) await issuer.putUser(user);
  await issuer.putGroup(CHANNEL, { channel: true, title: "Town square" });
  await market.http.updateGroup(CHANNEL, { private: false });
  await market.queue("shipping").ensure({ private: true });
  await market.http.manage("shipping").invite("warehouse");
  await startAssistant(market);
  const webhook = await issuer.webhook.set(`http://127.0.0.1:${port}/pushes`, {
    until: "read",
    afterMs: 5_000,
  });

  const photos = new Photos(photoFolder, {
    message: (id) => market.http.message(id),
    feed: (query) => issuer.feed(query),
  });
  void issuer.follow(new Map<string, string>(), (event) =>
    photos.onEvent(event),
  );
  setInterval(() => void photos.sweep().catch(console.error), SWEEP_MS);

  /** A real back end checks its session cookie here. */
  function userOf(request: Request): string {
    const user = request.get("X-User");
    if (user !== BUYER && user !== SELLER) throw new Refusal("Log in first.");
    return user;
  }

  function sign(user: string, scope: string): Promise<string> {
    const jwt = new SignJWT({ scope })
      .setProtectedHeader({ alg: "HS256" })
      .setIssuer("https://market.example.com")
      .setAudience("peerlink");
    return jwt
      .setSubject(user)
      .setExpirationTime("15m")
      .sign(Buffer.from(secret));
  }

  async function actAs(user: string, scope: string): Promise<HttpApi> {
    return new HttpApi({ url: urls, token: await sign(user, scope) });
  }

  /** Checks a text, and returns an API with which to send it as the user. The third offence suspends the user. */
  async function check(user: string, text: string): Promise<HttpApi> {
    if (!PHONE_NUMBER.test(text)) return actAs(user, "send");
    const count = (offences.get(user) ?? 0) + 1;
    offences.set(user, count);
    if (count % 3 === 0) {
      await issuer.putUser(user, { suspended: true });
      setTimeout(
        () =>
          void issuer.putUser(user, { suspended: false }).catch(console.error),
        SUSPENSION_MS,
      );
    }
    throw new Refusal("Keep phone numbers out of the chat.");
  }

  /** The back end writes in a managed group without being a member. The key makes a repeat harmless. */
  function announce(order: string, text: string, idempotencyKey: string) {
    return market.send(order, text, {
      headers: { kind: "notice" },
      idempotencyKey,
      receipts: false,
    });
  }

  // The worker's replies. A reply is confirmed only after its text is in the chat.
  market.subscribe(async ({ sender, text, inReplyTo }) => {
    if (sender !== "warehouse" || !inReplyTo) return;
    const { order, result } = JSON.parse(text) as {
      order: string;
      result: string;
    };
    await announce(order, result, inReplyTo);
  });

  const app = express();
  app.use(express.static(fileURLToPath(new URL("web", import.meta.url))));

  // This route precedes the JSON parser, because it streams its body to a file.
  app.post("/api/photos", async (request, response) => {
    const uploader = userOf(request);
    const api = await actAs(uploader, "receive");
    const { group: room, role } = await api.group(parameter(request, "room"));
    if (!role || role === "reader") throw new Refusal("You cannot write here.");
    const size = Number(request.get("Content-Length"));
    const [width, height] = [
      pixels(request, "width"),
      pixels(request, "height"),
    ];
    response.json(
      await photos.add({ uploader, room, size, width, height }, request),
    );
  });

  app.get("/api/photos/:key", async (request, response) => {
    const api = await actAs(userOf(request), "receive");
    const id = parameter(request, "message");
    if (!/^[\w.-]+\/[1-9]\d{0,14}$/.test(id))
      throw new Refusal("This is not a message's id.");
    const photo = await photos.find(request.params.key, id, api);
    if (!photo) return void response.sendStatus(404);
    // No browser runs the file as a page or a script, whatever follows its first bytes, and no cache outlives a retraction.
    const headers = {
      "Content-Type": photo.type,
      "Content-Disposition": `attachment; filename="${photo.name}"`,
      "Content-Security-Policy": "default-src 'none'; sandbox",
      "X-Content-Type-Options": "nosniff",
      "Cache-Control": "no-store",
    };
    response.sendFile(photo.key, { root: photoFolder, headers });
  });

  app.use("/api", express.json());

  app.post("/api/login", (request, response) => {
    const goods = userOf(request) === BUYER ? GOODS : [];
    response.json({ urls, goods, people: [BUYER, SELLER], channel: CHANNEL });
  });

  app.post("/api/token", async (request, response) => {
    // With these scopes, the browser can read, react and type, but not send.
    response.json({
      jwt: await sign(userOf(request), "interact receive self"),
    });
  });

  // Every step is safe to repeat, and the order's name comes from the browser's key. A repeat therefore completes the same order.
  app.post("/api/buy", async (request, response) => {
    const item = field(request, "item");
    if (!GOODS.includes(item)) throw new Refusal("This item is not for sale.");
    const buyer = userOf(request);
    const hash = createHash("sha256").update(
      JSON.stringify([buyer, item, field(request, "key")]),
    );
    const order = `order-${hash.digest("hex").slice(0, 24)}`;
    const members = [buyer, SELLER];
    await issuer.putGroup(order, { pair: true, members, title: item });
    await announce(order, `Order placed: ${item}`, "placed");
    // Jobs with the same order key run one at a time, in order, however many workers there are.
    for (const step of ["pack", "label", "ship"]) {
      await market.send("shipping", JSON.stringify({ order, step }), {
        orderKey: order,
        idempotencyKey: `${order} ${step}`,
        receipts: false,
      });
    }
    response.json({ order });
  });

  app.post("/api/send", async (request, response) => {
    const user = userOf(request);
    const [to, text] = [field(request, "to"), field(request, "text")];
    const api = await check(user, text);
    const idempotencyKey = field(request, "idempotencyKey");
    const { thread, mentions, headers } = sendOptions(request);
    // The back end takes only the keys from the browser, and writes the header itself.
    const keys = attachmentsOf(headers).map(({ key }) => key);
    const attachments = JSON.stringify(
      photos.claim(keys, user, to, idempotencyKey),
    );
    const sent = await api.send(to, text, {
      idempotencyKey,
      thread,
      mentions,
      headers: keys.length > 0 ? { attachments } : {},
    });
    photos.bind(keys, sent.id);
    response.json(sent);
  });

  app.post("/api/search", async (request, response) => {
    const api = await actAs(userOf(request), "receive");
    response.json(
      await search(api, field(request, "room"), field(request, "phrase")),
    );
  });

  app.post("/api/edit", async (request, response) => {
    const text = field(request, "text");
    const api = await check(userOf(request), text);
    // The version keeps a late request from undoing a newer edit.
    const { version } = request.body as { version?: number };
    response.json(await api.edit(field(request, "id"), text, { version }));
  });

  // The routers post here when a user has left messages unread for 5 seconds.
  app.post("/pushes", express.text({ type: "*/*" }), (request, response) => {
    const post = new Webhook(webhook.secret).verify(
      request.body as string,
      request.headers as Record<string, string>,
    ) as WebhookPayload;
    // A real back end calls its push service here.
    if (post.type === "unconfirmed")
      console.log(
        `push to ${post.to}: ${post.count} unread in ${post.conversation}`,
      );
    response.sendStatus(204);
  });

  app.use(respondWithError);
  await once(app.listen(port, "127.0.0.1"), "listening");
}

function field(request: Request, name: string): string {
  const value = (request.body as Record<string, unknown> | undefined)?.[name];
  if (typeof value !== "string")
    throw new Refusal(`The field ${name} must be a string.`);
  return value;
}

function sendOptions(request: Request) {
  const options = request.body as Pick<
    SendOptions,
    "thread" | "mentions" | "headers"
  >;
  const { thread = 1, mentions = [] } = options;
  // A mention must not carry an unchecked text.
  const isUser = (name: string) => name === BUYER || name === SELLER;
  if (!Array.isArray(mentions) || !mentions.every(isUser))
    throw new Refusal("Only users can be mentioned.");
  if (!Number.isSafeInteger(thread) || thread < 1)
    throw new Refusal("The thread must be a message's number.");
  return options;
}

function parameter(request: Request, name: string): string {
  const value = request.query[name];
  if (typeof value !== "string" || !value)
    throw new Refusal(`The parameter ${name} is missing.`);
  return value;
}

function pixels(request: Request, name: string): number {
  const value = parameter(request, name);
  if (!/^[1-9]\d{0,4}$/.test(value))
    throw new Refusal(`The ${name} is invalid.`);
  return Number(value);
}

/** A timeline repeats a post after 503, waits as Retry-After says, and shows the text of a 422 as the item's error. */
const respondWithError: ErrorRequestHandler = (
  error: unknown,
  _request,
  response,
  next,
) => {
  if (!(error instanceof Refusal || error instanceof PeerLinkError))
    return next(error);
  const isTemporary =
    error instanceof PeerLinkError &&
    (error.retryable || error.code === "OUTCOME_UNKNOWN");
  if (error instanceof PeerLinkError && error.retryAfterMs)
    response.set("Retry-After", String(Math.ceil(error.retryAfterMs / 1_000)));
  response
    .status(isTemporary ? 503 : 422)
    .type("text")
    .send(error.message);
};
