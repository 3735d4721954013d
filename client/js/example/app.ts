// A shop's back end, with three of its users played in the same process. README.md explains how to run it.
import { randomUUID } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { SignJWT } from "jose";
import {
  connect,
  PeerLinkError,
  type GroupSettings,
  type PeerLinkClient,
  type StoredMessage,
  type WebhookPayload,
} from "peerlink";
import { Webhook } from "standardwebhooks";

interface User {
  /** The shop's id for the user, and the `sub` claim of the user's JWTs. */
  subject: string;
  /** The user's name in PeerLink. */
  name: string;
  displayName: string;
}

const url = setting("PEERLINK_URLS", "http://localhost:7421").split(",");
const webhookPort = Number(setting("WEBHOOK_PORT", "9000"));
const jwtSecret = Buffer.from(
  readFileSync(setting("JWT_SECRET_FILE"), "utf8").trimEnd(),
);

const shop = await connect({
  url,
  token: setting("PEERLINK_TOKEN"),
});
const backEnd = shop.http.backEnd("shop");
const users = new Map<string, User>();
const events = new EventEmitter();

function setting(name: string, fallback?: string): string {
  const value = process.env[name] ?? fallback;
  if (value === undefined)
    throw new Error(`set the environment variable ${name}`);
  return value;
}

/** Repeats an idempotent HTTP call while the cluster elects a leader. Sends need no retries, because the client resends them. */
async function retry<T>(call: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call();
    } catch (error) {
      const transient =
        error instanceof PeerLinkError &&
        (error.retryable || error.code === "OUTCOME_UNKNOWN");
      if (!transient || attempt === 30) throw error;
      await sleep(500);
    }
  }
}

/** A real back end returns this JWT from an endpoint that requires the user's login. */
function issueJwt(user: User): Promise<string> {
  return new SignJWT({ scope: "send receive" })
    .setProtectedHeader({ alg: "HS256" })
    .setIssuer("https://shop.example.com")
    .setAudience("peerlink")
    .setSubject(user.subject)
    .setExpirationTime("15m")
    .sign(jwtSecret);
}

async function createUser(displayName: string): Promise<User> {
  const subject = `user|${randomUUID()}`;
  const { name } = await retry(() => backEnd.putUser(subject));
  const user = { subject, name, displayName };
  users.set(name, user);
  return user;
}

async function createGroup(
  group: string,
  settings: GroupSettings,
): Promise<void> {
  try {
    await retry(() => shop.http.createGroup(group, settings));
  } catch (error) {
    if (!(error instanceof PeerLinkError && error.code === "GROUP_EXISTS"))
      throw error;
  }
}

async function addMembers(group: string, ...members: User[]): Promise<void> {
  const names = members.map(({ name }) => name);
  const { skipped } = await retry(() => shop.http.addMembers(group, names));
  if (skipped.length > 0)
    throw new Error(`not added to ${group}: ${JSON.stringify(skipped)}`);
}

/** Verifies a post of the issuer's webhook, and returns the HTTP status for it. */
async function onPost(
  verifier: Webhook,
  request: IncomingMessage,
): Promise<number> {
  // The body is not authenticated yet, so limit its size.
  if (!(Number(request.headers["content-length"]) <= 65_536)) return 413;
  let post: WebhookPayload;
  try {
    post = verifier.verify(
      await text(request),
      request.headers as Record<string, string>,
    ) as WebhookPayload;
  } catch {
    return 401;
  }
  if (post.type !== "unconfirmed") return 204;
  const user = users.get(post.to);
  if (user) {
    // A real back end calls its push or e-mail service here.
    console.log(
      `push to ${user.displayName}: ${post.count} new from ${post.group ?? post.sender}`,
    );
    events.emit(`push ${post.to} ${post.group ?? post.sender}`);
  }
  return 204;
}

/** What a user's browser or app does. The client asks for a new JWT when the last one expires. */
async function logIn(user: User): Promise<PeerLinkClient> {
  const client = await connect({
    url,
    token: () => issueJwt(user),
  });
  client.subscribe((message) =>
    console.log(`${user.displayName} receives: ${message.text}`),
  );
  return client;
}

async function lastQuestion(
  client: PeerLinkClient,
): Promise<StoredMessage | undefined> {
  return (await retry(() => client.http.history("support", { limit: 1 })))
    .messages[0];
}

// The back end owns the groups, so it receives their messages. Confirming them keeps its inbox empty.
shop.subscribe(() => {});

// 1. Ask for a post whenever a user leaves a message unconfirmed.
const { secret } = await retry(() =>
  backEnd.webhook.set(`http://127.0.0.1:${webhookPort}/peerlink`, {
    afterMs: 1_000,
  }),
);
const verifier = new Webhook(secret);
const server = createServer((request, response) => {
  void onPost(verifier, request).then((status) =>
    response.writeHead(status).end(),
  );
});
await once(server.listen(webhookPort, "127.0.0.1"), "listening");

// 2. Create the users. They can receive before their first login.
const [ann, bob, cleo] = await Promise.all([
  createUser("Ann"),
  createUser("Bob"),
  createUser("Cleo"),
]);
const [annClient, bobClient] = await Promise.all([logIn(ann), logIn(bob)]);

// 3. Ann asks a question in the support room. Bob is added later, and can still read it.
await createGroup("support", { private: true, history: "shared" });
await addMembers("support", ann);
await annClient.send("support", "Where is my order?");
await addMembers("support", bob);
console.log(
  `Bob finds in the history: ${(await lastQuestion(bobClient))?.text}`,
);

// 4. Announce something to all users. They are readers, and cannot list each other.
await createGroup("news", { private: true, announcements: true });
await addMembers("news", ann, bob, cleo);
const news = await shop.send("news", "We are open on Sunday");
await Promise.all(
  [ann, bob].map(({ name }) => shop.track(news.id).delivered(name)),
);

// 5. Schedule a reminder. Cleo is offline when it is due, so she gets a push and then logs in.
const pushed = once(events, `push ${cleo.name} ${shop.name}`);
const sent = new Promise<string>((resolve, reject) => {
  shop.onNotice((notice) => {
    if (!notice.conversation.includes(cleo.name)) return;
    if (notice.type === "schedule_sent") resolve(notice.id);
    if (notice.type === "schedule_failed") reject(notice.error);
  });
});
await shop.schedule(cleo.name, "Your cart is waiting", { delayMs: 3_000 });
console.log("reminder scheduled");
const [reminderId] = await Promise.all([sent, pushed]);
const cleoClient = await logIn(cleo);
await shop.track(reminderId).delivered();

// 6. Delete Ann's account. The routers then retract what she sent, in the background.
await annClient.close();
await retry(() => backEnd.eraseUser(ann.subject));
users.delete(ann.name);
console.log("Ann's account is deleted");
while (!(await lastQuestion(bobClient))?.retracted) await sleep(200);
console.log("Bob finds that her question is retracted");

// A real back end keeps running, and keeps its webhook.
await retry(() => backEnd.webhook.remove());
await Promise.all(
  [shop, bobClient, cleoClient].map((client) => client.close()),
);
server.close();
