// A PostgreSQL primary and two standbys. A commit waits until one standby has flushed it, which makes a majority.
import { chownSync, existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { NODES, port } from "./ports.js";
import { execute, requireFile } from "./processes.js";

/** @import { Site } from "../types.js" */

const DEBIAN_VERSIONS = "/usr/lib/postgresql";
const NOBODY = 65534;

/**
 * Returns the directory of PostgreSQL's programs, and throws if one is missing.
 * @param {string | undefined} chosen
 */
export function findPostgres(chosen) {
  const versions = existsSync(DEBIAN_VERSIONS) ? readdirSync(DEBIAN_VERSIONS).sort((a, b) => Number(b) - Number(a)) : [];
  const bin = chosen ?? join(DEBIAN_VERSIONS, versions[0] ?? "VERSION", "bin");
  for (const program of ["postgres", "initdb", "pg_basebackup", "pg_isready", "psql"]) {
    requireFile(join(bin, program), "install the package postgresql, or pass --postgres DIR");
  }
  return bin;
}

/**
 * Starts the servers with the role ejabberd, and creates the schema in the database postgres.
 * @param {string} bin
 * @param {string} schema an SQL file
 * @param {Site} site
 * @param {import("./processes.js").Processes} processes
 */
export async function startPostgres(bin, schema, site, processes) {
  const { home, passwordFile, account } = createHome(site);
  const env = { PATH: process.env.PATH, PGPASSWORD: site.secret };
  const owner = { env, cwd: home, ...account };
  const address = (/** @type {number} */ node) => ["-h", "127.0.0.1", "-p", String(port(site, "database", node))];
  const primary = [...address(1), "-U", "ejabberd"];

  const pids = [];
  for (const node of NODES) {
    const data = ["-D", join(home, String(node))];
    if (node === 1) {
      await execute(join(bin, "initdb"), [...data, "-U", "ejabberd", "-A", "md5", "--pwfile", passwordFile, "-E", "UTF8", "--locale", "C", "-N"], owner);
    } else {
      await execute(join(bin, "pg_basebackup"), [...primary, ...data, "--write-recovery-conf", "--checkpoint", "fast", "--no-sync"], owner);
    }
    const args = [...data, ...address(node), "-k", "", "-c", "synchronous_standby_names=ANY 1 (*)"];
    // SIGQUIT also ends the server's child processes.
    pids.push(await processes.start(`db${node}`, join(bin, "postgres"), args, { ...owner, stopSignal: "SIGQUIT" }));
    await processes.waitFor(`PostgreSQL server ${node}`, () => execute(join(bin, "pg_isready"), address(node), { env }));
  }
  await execute(join(bin, "psql"), [...primary, "--no-psqlrc", "--single-transaction", "-v", "ON_ERROR_STOP=1", "-d", "postgres", "-f", schema], { env });
  return { version: await execute(join(bin, "postgres"), ["--version"]), pids };
}

/**
 * Creates the servers' directory and password file. `account` has the options for running a program as their owner.
 * @param {Site} site
 */
export function createHome(site) {
  const home = join(site.directory, "db");
  const passwordFile = join(home, "password");
  mkdirSync(home, { mode: 0o700 });
  writeFileSync(passwordFile, site.secret);
  // PostgreSQL refuses to run as root.
  const isRoot = process.getuid?.() === 0;
  if (isRoot) for (const path of [home, passwordFile]) chownSync(path, NOBODY, NOBODY);
  return { home, passwordFile, account: isRoot ? { uid: NOBODY, gid: NOBODY } : {} };
}
