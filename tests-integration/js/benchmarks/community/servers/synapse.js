// Synapse as one process with PostgreSQL, without federation, presence or rate limits.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { port } from "../../chat/servers/ports.js";
import { createHome, findPostgres } from "../../chat/servers/postgres.js";
import { execute, Processes } from "../../chat/servers/processes.js";
import { matrixApi } from "../matrix.js";

/** @import { Site } from "../../chat/types.js" */
/** @import { Member, Server, SynapseSystem } from "../types.js" */

const UNLIMITED = { per_second: 100_000, burst_count: 100_000 };

/** @implements {Server} */
export class SynapseServer {
  #system;
  /** @type {Processes | undefined} */
  #processes;

  /** @param {SynapseSystem} system */
  constructor(system) {
    this.#system = system;
  }

  async check() {
    await this.#version();
    findPostgres(this.#system.postgres);
  }

  /** @type {Server["start"]} */
  async start(site, members, signal) {
    const { python, postgres } = this.#system;
    const processes = new Processes(site.directory, signal);
    this.#processes = processes;
    const database = await startDatabase(findPostgres(postgres), site, processes);
    const args = ["-m", "synapse.app.homeserver", "-c", configure(site)];
    await execute(python, [...args, "--generate-keys"]);
    const server = await processes.start("synapse", python, args);
    const url = `http://127.0.0.1:${port(site, "web", 1)}`;
    await processes.waitFor("Synapse", async () => (await fetch(`${url}/health`)).ok);
    return { version: await this.#version(), url, node: { server, database }, ...(await register(url, members, site.secret, signal)) };
  }

  async stop() {
    await this.#processes?.stop();
  }

  #version() {
    return execute(this.#system.python, ["-c", "import synapse; print('Synapse', synapse.__version__)"]);
  }
}

/**
 * Returns the pid.
 * @param {string} bin
 * @param {Site} site
 * @param {Processes} processes
 */
async function startDatabase(bin, site, processes) {
  const { home, passwordFile, account } = createHome(site);
  const owner = { cwd: home, ...account };
  const data = ["-D", join(home, "data")];
  const address = ["-h", "127.0.0.1", "-p", String(port(site, "database", 1))];
  await execute(join(bin, "initdb"), [...data, "-U", "synapse", "-A", "md5", "--pwfile", passwordFile, "-E", "UTF8", "--locale", "C"], owner);
  // SIGQUIT also ends the server's child processes.
  const pid = await processes.start("db", join(bin, "postgres"), [...data, ...address, "-k", ""], { ...owner, stopSignal: "SIGQUIT" });
  await processes.waitFor("PostgreSQL", () => execute(join(bin, "pg_isready"), address));
  return pid;
}

/**
 * Writes the configuration as JSON, which is also YAML, and returns its path.
 * @param {Site} site
 */
function configure(site) {
  const path = (/** @type {string} */ name) => join(site.directory, name);
  const connection = { user: "synapse", password: site.secret, dbname: "postgres", host: "127.0.0.1", port: port(site, "database", 1) };
  const settings = {
    server_name: "bench",
    report_stats: false,
    log_config: path("log.yaml"),
    signing_key_path: path("signing.key"),
    media_store_path: path("media"),
    listeners: [{ port: port(site, "web", 1), bind_addresses: ["127.0.0.1"], type: "http", resources: [{ names: ["client"] }] }],
    database: { name: "psycopg2", args: { ...connection, cp_min: 5, cp_max: 10 } },
    trusted_key_servers: [],
    federation_domain_whitelist: [],
    presence: { enabled: false },
    enable_registration: true,
    enable_registration_without_verification: true,
    bcrypt_rounds: 4,
    rc_message: UNLIMITED,
    rc_registration: UNLIMITED,
    rc_room_creation: UNLIMITED,
    rc_joins_per_room: UNLIMITED,
    rc_joins: { local: UNLIMITED },
  };
  writeFileSync(path("log.yaml"), JSON.stringify({ version: 1, root: { level: "ERROR" } }));
  writeFileSync(path("synapse.yaml"), JSON.stringify(settings), { mode: 0o600 });
  return path("synapse.yaml");
}

/**
 * Creates the members and their rooms.
 * @param {string} url
 * @param {Member[]} members
 * @param {string} password
 * @param {AbortSignal} signal
 */
async function register(url, members, password, signal) {
  /** @type {string[]} */
  const tokens = [];
  /** @type {Record<string, string>} */
  const channelIds = {};
  for (const { index, channels } of members) {
    signal.throwIfAborted();
    const account = await matrixApi(url)("POST", "register", { username: `u${index}`, password, auth: { type: "m.login.dummy" } });
    tokens[index] = account.access_token;
    const call = matrixApi(url, account.access_token);
    for (const name of channels) {
      if (name in channelIds) await call("POST", `join/${channelIds[name]}`, {});
      else channelIds[name] = (await call("POST", "createRoom", { name, preset: "public_chat" })).room_id;
    }
  }
  return { tokens, channelIds };
}
