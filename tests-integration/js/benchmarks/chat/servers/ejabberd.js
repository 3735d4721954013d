// A cluster of three ejabberd nodes, which keep accounts, archives and offline messages in PostgreSQL.
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { entries, findErlang, holds, nodeCommand } from "./erlang.js";
import { isListening, NODES, port } from "./ports.js";
import { findPostgres, startPostgres } from "./postgres.js";
import { requireFile } from "./processes.js";

/** @import { Servers, Site } from "../types.js" */

const HINT = "run tests-integration/benchmarks/unpack-ejabberd DIR, and pass --ejabberd DIR";
const IS_STARTED = "ejabberd:is_loaded() andalso lists:keymember(ejabberd, 1, application:which_applications())";
const IS_CLUSTERED = "length(mnesia:table_info(session, where_to_write)) == 3";

/**
 * @param {string} root the directory below which the packages are
 * @param {string | undefined} postgres the directory of PostgreSQL's programs
 * @returns {Servers}
 */
export function ejabberdServers(root, postgres) {
  const { bin, libraries } = findErlang(root);
  const schema = join(root, "usr/share/ejabberd/sql/pg.sql");
  const version = entries(libraries, /^ejabberd-/).at(-1);

  return {
    async check() {
      if (!version) throw new Error(`ejabberd is missing below ${root}; ${HINT}`);
      for (const file of [join(bin, "erlexec"), join(bin, "erl_call"), schema]) requireFile(file, HINT);
      findPostgres(postgres);
    },

    async start(site, processes) {
      const database = await startPostgres(findPostgres(postgres), schema, site, processes);
      writeFileSync(join(site.directory, ".erlang.cookie"), randomBytes(16).toString("hex"), { mode: 0o600 });
      const nodes = [];
      for (const node of NODES) {
        const cwd = join(site.directory, `n${node}`);
        mkdirSync(cwd, { mode: 0o700 });
        writeFileSync(join(cwd, "ejabberd.yml"), configuration(site, node));
        const { program, args, env } = nodeCommand(root, site, node);
        const server = await processes.start(`n${node}`, program, [...args, "-mnesia", "dir", `"${cwd}"`, "-s", "ejabberd"], {
          cwd,
          env: { ...env, EJABBERD_CONFIG_PATH: join(cwd, "ejabberd.yml"), EJABBERD_LOG_PATH: join(cwd, "ejabberd.log") },
        });
        nodes.push({ server, database: database.pids[node - 1] });
      }

      /** @type {(node: number, condition: string) => Promise<void>} */
      const serves = (node, condition) =>
        processes.waitFor(`ejabberd node ${node}`, async () => (await isListening(port(site, "web", node))) && holds(root, site, node, condition));
      for (const node of NODES) await serves(node, IS_STARTED);
      for (const node of [2, 3]) {
        await holds(root, site, node, "ejabberd_cluster:join('n1@127.0.0.1')");
        await serves(node, IS_STARTED);
      }
      for (const node of NODES) await serves(node, IS_CLUSTERED);
      return { version: `${version}, ${database.version}`, nodes };
    },
  };
}

/**
 * @param {Site} site
 * @param {number} node
 */
function configuration(site, node) {
  return `hosts: [localhost]
loglevel: warning
acme: { auto: false }
s2s_access: none
auth_password_format: plain
default_db: sql
auth_method: sql
sql_type: pgsql
sql_server: 127.0.0.1
sql_port: ${port(site, "database", 1)}
sql_database: postgres
sql_username: ejabberd
sql_password: "${site.secret}"
listen:
  - { ip: 127.0.0.1, port: ${port(site, "web", node)}, module: ejabberd_http, backlog: 4096, request_handlers: { /ws: ejabberd_http_ws } }
shaper_rules: { max_user_sessions: 10, max_user_offline_messages: 5000 }
modules:
  mod_mam: { default: always, assume_mam_usage: true }
  mod_offline: {}
  mod_stream_mgmt: { resend_on_timeout: if_offline }
`;
}
