import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../src/index.js";

test("a registration whose response is lost is repeated with the same random key", async () => {
  const keys = [];
  const fetch = async (url, { headers }) => {
    if (keys.push(headers.get("Idempotency-Key")) === 1) throw new TypeError("connection reset");
    return Response.json({ name: "bob", token: "secret" }, { status: 201 });
  };

  const { token } = await new HttpApi({ url: "http://router.invalid", fetch }).register("bob");

  assert.equal(token, "secret");
  assert.match(keys[0], /^\d{22,}$/);
  assert.deepEqual(keys, [keys[0], keys[0]]);
});
