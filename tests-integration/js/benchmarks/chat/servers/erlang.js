// Runs and calls the Erlang nodes of Debian's packages, which may be unpacked below any root. Node N is nN@127.0.0.N.
// All nodes use the same distribution port, so they need no epmd, which would listen on every address.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { port } from "./ports.js";
import { execute } from "./processes.js";

/** @import { Site } from "../types.js" */

/**
 * Returns the entries of a directory that match a pattern, in ascending order.
 * @param {string} directory
 * @param {RegExp} pattern
 */
export const entries = (directory, pattern) => (existsSync(directory) ? readdirSync(directory) : []).filter((name) => pattern.test(name)).sort();

/** @param {string} root */
export function findErlang(root) {
  const lib = join(root, "usr/lib");
  const home = join(lib, "erlang");
  return {
    home,
    bin: join(home, entries(home, /^erts-/).at(-1) ?? "erts-VERSION", "bin"),
    libraries: entries(lib, /-linux-gnu$/).map((name) => join(lib, name)).find((path) => entries(path, /^ejabberd-/).length > 0) ?? lib,
  };
}

/**
 * Returns the program, the arguments and the environment of a node. Its cookie is in the site's directory.
 * @param {string} root
 * @param {Site} site
 * @param {number} node
 */
export function nodeCommand(root, site, node) {
  const { home, bin, libraries } = findErlang(root);
  return {
    program: join(bin, "erlexec"),
    args: [
      ...["-noinput", "-name", `n${node}@127.0.0.${node}`, "-start_epmd", "false", "-erl_epmd_port", String(port(site, "cluster", 0))],
      ...["-kernel", "inet_dist_use_interface", `{127,0,0,${node}}`, "+P", "1000000", "+Q", "65536"],
      // Schedulers that spin while they wait would count as CPU time.
      ...["+sbwt", "none", "+sbwtdcpu", "none", "+sbwtdio", "none"],
    ],
    env: {
      ...process.env,
      HOME: site.directory,
      ROOTDIR: home,
      BINDIR: bin,
      EMU: "beam",
      PROGNAME: "erl",
      ERL_LIBS: libraries,
      LD_LIBRARY_PATH: libraries,
      ERL_CRASH_DUMP_SECONDS: "0",
    },
  };
}

/**
 * Evaluates expressions on a node, and returns true if the last one is true.
 * @param {string} root
 * @param {Site} site
 * @param {number} node
 * @param {string} expressions
 */
export async function holds(root, site, node, expressions) {
  const args = ["-address", `127.0.0.${node}:${port(site, "cluster", 0)}`, "-R", "-e"];
  const output = await execute(join(findErlang(root).bin, "erl_call"), args, { env: { HOME: site.directory }, input: `${expressions}.\n` });
  return output === "{ok, true}";
}
