import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { serve, sessionOf, settle } from "../support/session.ts";

const numbered = (number: number) => String(number).padStart(5, "0");

/** Opens the list of a channel in which the order of the display names is the reverse of that of the peers. */
async function listOf(t: TestContext, count: number) {
  const all = Array.from({ length: count }, (_, index) => ({
    peer: `p${numbered(index)}`,
    display_name: `Member ${count - index}`,
  }));
  serve(t, {
    "GET /v1/groups/books/members": ({ searchParams }) => {
      const rest = all.filter(({ peer }) => peer > (searchParams.get("after") ?? ""));
      const limit = Number(searchParams.get("limit"));
      return { members: rest.slice(0, limit), more: rest.length > limit };
    },
  });
  const { session } = sessionOf(t);
  const { members } = session.rooms.get("books");
  await new Promise<void>((resolve) => members.subscribe(resolve));
  await settle();
  return members;
}

test("the members are sorted by name across the routers' pages", async (t) => {
  const { data } = await listOf(t, 2_500);

  assert.deepEqual(
    data?.members.map(({ display_name }) => display_name),
    Array.from({ length: 2_500 }, (_, index) => `Member ${index + 1}`),
  );
  assert.equal(data?.more, false);
});

test("the list of a very large channel says that it is incomplete", async (t) => {
  const { data } = await listOf(t, 10_001);

  assert.deepEqual([data?.members.length, data?.more], [10_000, true]);
});
