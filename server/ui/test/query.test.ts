import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { Query } from "../src/query.ts";

/** A query whose reads the test answers. */
function controlled() {
  const reads: PromiseWithResolvers<string>[] = [];
  const query = new Query(() => {
    const read = Promise.withResolvers<string>();
    reads.push(read);
    return read.promise;
  });
  return { query, reads };
}

test("views share one read, and nothing is read without a view", async () => {
  const { query, reads } = controlled();
  await query.reload();
  assert.equal(reads.length, 0);

  query.subscribe(() => {});
  query.subscribe(() => {});

  assert.equal(reads.length, 1);
});

test("a late answer does not replace a newer one", async () => {
  const { query, reads } = controlled();
  query.subscribe(() => {});
  void query.reload();

  reads[1].resolve("new");
  await settle();
  reads[0].resolve("old");
  await settle();

  assert.equal(query.data, "new");
});

test("a failure keeps the last data", async () => {
  const { query, reads } = controlled();
  query.subscribe(() => {});
  reads[0].resolve("first");
  await settle();

  const reloading = query.reload();
  reads[1].reject("offline");
  await reloading;

  assert.deepEqual([query.data, query.error], ["first", "offline"]);
});

test("an answer that arrives after the last view has left is dropped", async () => {
  const { query, reads } = controlled();
  query.subscribe(() => {})();

  reads[0].resolve("stale");
  await settle();

  assert.equal(query.data, undefined);
});
