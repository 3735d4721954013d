import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "peerlink";
import { People } from "../../src/model/people.ts";
import { serve, settle, URLS } from "../support/session.ts";

const derived = (digit: string) => `club.${digit.repeat(32)}`;
const peopleOf = (showsAccounts = false) => new People(new HttpApi({ url: URLS }), showsAccounts);

test("the names of one render share a request, and a derived name never shows", async (t) => {
  const requests = serve(t, { "GET /v1/peers": { peers: [{ peer: derived("a"), display_name: "Ann" }] } });
  const people = peopleOf();
  const names = () => [derived("a"), derived("b"), "bot"].map((peer) => people.nameOf(peer));
  assert.deepEqual(names(), ["", "", "bot"]);

  await settle();

  assert.deepEqual(names(), ["Ann", "Unnamed member", "bot"]);
  assert.equal(requests.length, 1);
});

test("people with the same name are distinguished until one of them is renamed", () => {
  const people = peopleOf();
  people.learn(derived("a"), "Sam");
  people.learn(derived("b"), "Sam");
  assert.equal(people.distinction(derived("a")), "aaaa");

  people.learn(derived("b"), "Samuel");

  assert.equal(people.distinction(derived("a")), "");
});

test("a search passes empty pages, and sorts by name", async (t) => {
  const peers = [
    { peer: "p1", display_name: "Sue" },
    { peer: "p2", display_name: "Sam" },
  ];
  serve(t, {
    "GET /v1/peers": ({ searchParams }) => (searchParams.has("after") ? { peers } : { peers: [], cursor: "next" }),
  });

  assert.deepEqual(await peopleOf().search("s", { limit: 8 }), peers.toReversed());
});

test("only an operator can choose a person by an exact account name", async (t) => {
  serve(t, { "GET /v1/peers": { peers: [] } });

  assert.deepEqual(await peopleOf().search("Bot", { limit: 8 }), []);
  assert.deepEqual(await peopleOf(true).search("Bot", { limit: 8 }), [{ peer: "bot", display_name: "" }]);
});
