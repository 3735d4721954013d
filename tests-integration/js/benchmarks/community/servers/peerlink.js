// One router with the configuration of `peerlink community init`, on other ports.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CHECKOUT, CHECKOUT_DISTRIBUTION, LIMITS } from "../../chat/servers/peerlink.js";
import { port } from "../../chat/servers/ports.js";
import { execute, Processes, requireFile } from "../../chat/servers/processes.js";
import { mapConcurrently } from "../concurrently.js";

/** @import { Site } from "../../chat/types.js" */
/** @import { Member, PeerLinkSystem, Server } from "../types.js" */
/** @import { PushService } from "./push-service.js" */

const DEFAULT_BASE_PORT = 7400;
const SIGN_INS_AT_ONCE = 20;
/** The restart is timed from the router's readiness, which needs a finer interval than that of `waitFor`. */
const READINESS_POLL_MS = 20;
const READINESS_POLLS = 250;

/** @implements {Server} */
export class PeerLinkServer {
  #system;
  #pushes;
  /** @type {Router | undefined} */
  #router;

  /**
   * @param {PeerLinkSystem} system
   * @param {PushService} [pushes] the service at which every member subscribes
   */
  constructor(system, pushes) {
    this.#system = system;
    this.#pushes = pushes;
  }

  async check() {
    const { distribution, client } = this.#system;
    // The checkout's start script builds the distribution if it is missing or out of date.
    if (distribution === CHECKOUT_DISTRIBUTION) await execute(join(CHECKOUT, "bin/peerlink"), ["--version"], { timeout: 0 });
    for (const file of [join(distribution, "bin/peerlink-server"), join(distribution, "lib"), join(client, "src/index.js")]) {
      requireFile(file, "name a PeerLink distribution");
    }
  }

  /** @type {Server["start"]} */
  async start(site, members, signal) {
    const router = new Router(this.#system.distribution, site, signal);
    this.#router = router;
    await router.configure(this.#pushes ? `peerlink.push.allow = ["${this.#pushes.origin}"]` : "");
    const pid = await router.start();
    await importMembers(router, members);
    const tokens = await signIn(router, members);
    if (this.#pushes) await subscribe(router, tokens, this.#pushes);
    const [version] = (await router.command("--version")).split("\n");
    return { version, url: router.url, node: { server: pid }, tokens };
  }

  async restart() {
    await this.#router?.stop();
    await this.#router?.start();
  }

  async stop() {
    await this.#router?.stop();
  }
}

class Router {
  #bin;
  #signal;
  #context;
  /** @type {Processes | undefined} */
  #processes;

  /**
   * @param {string} distribution
   * @param {Site} site
   * @param {AbortSignal} signal
   */
  constructor(distribution, site, signal) {
    this.site = site;
    this.url = `http://127.0.0.1:${port(site, "web", 1)}`;
    this.#bin = join(distribution, "bin");
    this.#signal = signal;
    const env = { ...LIMITS, ...process.env, XDG_DATA_HOME: join(site.directory, "xdg"), PEERLINK_SERVERS: `127.0.0.1:${port(site, "client", 1)}` };
    this.#context = { cwd: site.directory, env };
  }

  /** @param {string[]} args of the command-line tool */
  command(...args) {
    const env = { ...this.#context.env, PEERLINK_JAVA_OPTS: "" };
    return execute(join(this.#bin, "peerlink"), args, { ...this.#context, env, timeout: 600_000, maxBuffer: Infinity });
  }

  /** @param {string[]} args */
  operate(...args) {
    return this.command(...args, "--issuer", "community", "--operator", "admin");
  }

  /** @param {string} addition to the router's file */
  async configure(addition) {
    await this.command("community", "init", "chat", "--url", this.url);
    const file = join(this.site.directory, "chat/router.conf");
    const moved = (/** @type {string} */ number) => String(Number(number) - DEFAULT_BASE_PORT + this.site.basePort);
    writeFileSync(file, readFileSync(file, "utf8").replace(/\b74[0128]1\b/g, moved) + addition);
  }

  /** Returns the pid once the router is ready. */
  async start() {
    const processes = new Processes(this.site.directory, this.#signal);
    this.#processes = processes;
    const program = join(this.#bin, "peerlink-server");
    const pid = await processes.start("router", program, ["-c", "chat/router.conf"], { ...this.#context, stopSignal: "SIGTERM" });
    await processes.waitFor("the router", () => this.#becomesReady());
    return pid;
  }

  async stop() {
    await this.#processes?.stop();
  }

  async #becomesReady() {
    for (let polls = 0; polls < READINESS_POLLS; polls++) {
      const response = await fetch(`http://127.0.0.1:${port(this.site, "metrics", 1)}/readyz`).catch(() => undefined);
      await response?.body?.cancel();
      if (response?.ok) return true;
      await sleep(READINESS_POLL_MS);
    }
    return false;
  }
}

/**
 * @param {Router} router
 * @param {Member[]} members
 */
async function importMembers(router, members) {
  const subjectOf = (/** @type {number} */ index) => `u${index}@example.com`;
  const groups = new Set(members.flatMap(({ channels }) => channels));
  const lines = [
    ...members.map(({ index }) => ({ type: "user", subject: subjectOf(index), display_name: `Member ${index}` })),
    ...[...groups].map((group) => ({ type: "group", group, channel: true })),
    ...members.flatMap(({ index, channels }) => channels.map((group) => ({ type: "member", group, user: subjectOf(index) }))),
  ];
  const file = join(router.site.directory, "community.jsonl");
  writeFileSync(file, lines.map((line) => JSON.stringify(line)).join("\n"));
  await router.operate("import", file);
}

/**
 * Returns the members' tokens.
 * @param {Router} router
 * @param {Member[]} members
 */
async function signIn(router, members) {
  const rows = (await router.operate("admin", "sign-in-link", "--all", "--url", router.url)).split("\n");
  const links = new Map(rows.map((row) => [Number(/Member (\d+)/.exec(row)?.[1]), /#sign-in=([\w.-]+)/.exec(row)?.[1]]));
  return mapConcurrently(members, SIGN_INS_AT_ONCE, async ({ index }) => {
    const response = await fetch(`${router.url}/v1/sign-ins`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ link: links.get(index) }),
    });
    if (!response.ok) throw new Error(`member ${index} could not sign in: ${await response.text()}`);
    return /** @type {string} */ ((await response.json()).token);
  });
}

/**
 * @param {Router} router
 * @param {string[]} tokens
 * @param {PushService} service
 */
async function subscribe({ url }, tokens, service) {
  await mapConcurrently([...tokens.entries()], SIGN_INS_AT_ONCE, async ([index, token]) => {
    const response = await fetch(`${url}/v1/me/push`, {
      method: "PUT",
      headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json" },
      body: JSON.stringify(service.subscription(index, `${url}/chat/`)),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`member ${index} could not subscribe: ${text}`);
  });
}
