// `peerlink mcp` from an unpacked release archive. tests-integration/acceptance/run starts this test.
import assert from "node:assert/strict";
import { test } from "node:test";
import { agent, eventually } from "../mcp/agent.js";

test("two agents exchange a message", async (t) => {
  const [alice, bob] = await Promise.all([agent(t, "mcp-alice"), agent(t, "mcp-bob")]);
  // The first call registers the name.
  await bob.call("whoami");

  const { id } = await alice.call("send", { to: "mcp-bob", text: "hello from MCP" });
  assert.equal((await bob.next()).untrusted_text, "hello from MCP");
  await bob.call("confirm", { ids: [id] });

  await eventually(() => alice.state(id), "DELIVERED");
});
