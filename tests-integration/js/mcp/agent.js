// Starts `peerlink mcp` processes under the official MCP client.
// The environment names the start script (PEERLINK), the routers (PEERLINK_SERVERS) and the key directory (XDG_DATA_HOME).
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";

/**
 * Runs another `peerlink` command.
 * @param {...string} args
 */
export const peerlink = (...args) => promisify(execFile)(process.env.PEERLINK, args);

/**
 * Starts a server for one test. The test fails if the server writes anything but protocol messages.
 * @param {import("node:test").TestContext} t
 * @param {string} name
 * @param {...string} options
 */
export async function agent(t, name, ...options) {
  const transport = new StdioClientTransport({
    command: process.env.PEERLINK,
    args: ["mcp", "--id", name, ...options],
    env: process.env,
  });
  const client = new Client({ name: "peerlink-tests", version: "1" });
  const errors = [];
  client.onerror = (error) => errors.push(error);
  const closed = new Promise((resolve) => (client.onclose = resolve));
  t.after(async () => {
    await client.close();
    assert.deepEqual(errors, []);
  });
  await client.connect(transport);

  async function invoke(tool, args, isError, callOptions) {
    const result = await client.callTool({ name: tool, arguments: args }, undefined, callOptions);
    assert.equal(result.isError, isError, result.content[0].text);
    assert.deepEqual(JSON.parse(result.content[0].text), result.structuredContent);
    return result.structuredContent;
  }

  return {
    client,
    /** Returns the result of a call that must succeed. */
    call: (tool, args = {}, callOptions = undefined) => invoke(tool, args, false, callOptions),
    /** Returns the error of a call that must fail with the given code and a hint. */
    async fails(code, tool, args = {}) {
      const error = await invoke(tool, args, true);
      assert.equal(error.code, code, error.message);
      assert.ok(error.message && error.hint);
      return error;
    },
    /** Returns the oldest unconfirmed message. */
    async next() {
      return (await invoke("receive", { wait_seconds: 50, limit: 1 }, false)).messages[0];
    },
    /** Returns a message's state for its first recipient. */
    async state(id) {
      return (await invoke("status", { id }, false)).recipients[0].state;
    },
    async kill(signal = "SIGKILL") {
      process.kill(transport.pid, signal);
      await closed;
    },
  };
}

/**
 * Polls for up to 30 seconds until the probe returns the expected value.
 * @param {() => Promise<unknown>} probe
 * @param {unknown} expected
 */
export async function eventually(probe, expected) {
  const deadline = Date.now() + 30_000;
  while ((await probe()) !== expected && Date.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  assert.equal(await probe(), expected);
}
