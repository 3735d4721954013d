// Starts a router, the back end and the worker, and stops them together.
import { spawn, spawnSync, type SpawnOptions } from "node:child_process";
import { randomBytes } from "node:crypto";
import {
  mkdirSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { HttpApi } from "peerlink";
import { startBackEnd } from "./server.js";

const {
  PEERLINK_URLS,
  JWT_SECRET_FILE,
  PORT = "3000",
  PYTHON = "python3",
} = process.env;
const address = `http://127.0.0.1:${PORT}`;
const urls = (PEERLINK_URLS ?? "http://127.0.0.1:7421").split(",");
const directory = resolve("target/router");
const photoFolder = resolve("target/photos");
const secretFile = JWT_SECRET_FILE ?? `${directory}/secret`;

function start(
  program: string,
  args: string[],
  options: SpawnOptions,
  advice = "",
): void {
  const child = spawn(program, args, { stdio: "inherit", ...options });
  process.on("exit", () => child.kill());
  child.on("exit", () => {
    console.error(`${program} has stopped. ${advice}`);
    process.exit(1);
  });
}

const isReady = () =>
  fetch(`${urls[0]}/v1/info`).then(
    ({ ok }) => ok,
    () => false,
  );

async function startRouter(): Promise<void> {
  if (await isReady())
    throw new Error(`stop the router that already runs at ${urls[0]}`);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory);
  writeFileSync(secretFile, randomBytes(32).toString("hex"), { mode: 0o600 });
  const env = {
    ...process.env,
    PEERLINK_ACCESS_ISSUERS: `[{ ${readFileSync("market/issuer.conf", "utf8")} secret-file = ${JSON.stringify(secretFile)} }]`,
    PEERLINK_WEB_ORIGINS: JSON.stringify([address, `http://localhost:${PORT}`]),
    PEERLINK_WEBHOOKS_ALLOW: JSON.stringify([address]),
  };
  const log = openSync(`${directory}/log`, "w");
  start(
    resolve("../../../bin/peerlink-server"),
    ["dev"],
    { env, cwd: directory, stdio: ["ignore", log, log] },
    `See ${directory}/log.`,
  );
  while (!(await isReady())) await sleep(200);
}

/** Returns an interpreter that can run the Python client beside this example. */
function findPython(): string {
  const check = "import httpx, sys; assert sys.version_info >= (3, 11)";
  const found = [PYTHON, "target/venv/bin/python"].find(
    (python) => spawnSync(python, ["-c", check]).status === 0,
  );
  if (found) return found;
  console.error(
    `The worker needs Python 3.11 with httpx. Run: ${PYTHON} -m venv target/venv && target/venv/bin/pip install httpx`,
  );
  process.exit(1);
}

for (const signal of ["SIGINT", "SIGTERM"])
  process.on(signal, () => process.exit());
const python = findPython();
if (!PEERLINK_URLS) await startRouter();

// An operator does this once. A router in development mode needs no operator key.
const api = new HttpApi({ url: urls });
const [market, warehouse] = await Promise.all([
  api.register("market"),
  api.register("warehouse"),
]);
await api.request("PUT", "/v1/peers/market/grant", {
  json: { issuer: "market" },
});

rmSync(photoFolder, { recursive: true, force: true });
await startBackEnd({
  urls,
  token: market.token,
  secret: readFileSync(secretFile, "utf8").trimEnd(),
  port: Number(PORT),
  photoFolder,
});
start(python, ["market/worker.py"], {
  env: {
    ...process.env,
    PYTHONPATH: resolve("../../python/src"),
    PEERLINK_URLS: urls.join(),
    PEERLINK_TOKEN: warehouse.token,
  },
});
console.log(`The market is open at ${address}`);
