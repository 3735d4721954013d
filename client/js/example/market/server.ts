// The back end. It logs users in, makes a chat for each order, checks each text, and receives the requests for pushes.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import express, { type ErrorRequestHandler, type Request } from "express";
import { SignJWT } from "jose";
import { connect, HttpApi, PeerLinkError, type WebhookPayload } from "peerlink";
import { Webhook } from "standardwebhooks";
import { startAssistant } from "./assistant.js";

const [BUYER, SELLER] = ["alice", "bob"];
const GOODS = ["Blue bicycle", "Oak desk", "Film camera"];
const PHONE_NUMBER = /(\d[ ()-]*){7}/;
const SUSPENSION_MS = 60_000;

/** An error whose message the browser shows. */
class Refusal extends Error {}

export async function startBackEnd({
  urls,
  token,
  secret,
  port,
}: {
  urls: string[];
  token: string;
  secret: string;
  port: number;
}) {
  const market = await connect({ url: urls, token, exactStates: true });
  const issuer = market.http.backEnd("market");
  const offences = new Map<string, number>();

  for (const user of [BUYER, SELLER]) await issuer.putUser(user);
  await market.queue("shipping").ensure({ private: true });
  await market.http.manage("shipping").invite("warehouse");
  await startAssistant(market);
  const webhook = await issuer.webhook.set(`http://127.0.0.1:${port}/pushes`, {
    until: "read",
    afterMs: 5_000,
  });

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

  /** Checks a text, and returns an API with which to send it as the user. The third offence suspends the user. */
  async function check(user: string, text: string): Promise<HttpApi> {
    if (!PHONE_NUMBER.test(text))
      return new HttpApi({ url: urls, token: await sign(user, "send") });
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
  app.use("/api", express.json());

  app.post("/api/login", (request, response) => {
    response.json({ urls, goods: userOf(request) === BUYER ? GOODS : [] });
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
    await issuer.putGroup(order, { members: [buyer, SELLER], title: item });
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
    const text = field(request, "text");
    const api = await check(userOf(request), text);
    const idempotencyKey = field(request, "idempotencyKey");
    response.json(
      await api.send(field(request, "to"), text, { idempotencyKey }),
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
