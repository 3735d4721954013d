import assert from "node:assert/strict";
import { test } from "node:test";
import { Navigation } from "../../src/model/navigation.ts";
import { confined, formatRoute, parseRoute } from "../../src/model/routes.ts";
import { FakeTab } from "../support/tab.ts";

test("addresses survive parsing and formatting", () => {
  for (const path of ["/", "/general", "/general/12?at=15", "/~threads", "/~search?q=a+%26+b%3F&in=general"]) {
    assert.equal(formatRoute(parseRoute(path)), path);
  }
});

test("what is invalid in an address is dropped", () => {
  assert.deepEqual(parseRoute("/<script>"), {});
  assert.deepEqual(parseRoute("/~unknown"), {});
  assert.equal(formatRoute(parseRoute("/General/0?at=-1")), "/general");
  assert.equal(formatRoute(parseRoute("/%7Esearch?in=../x")), "/~search");
});

test("an element for one room shows only that room and its search", () => {
  assert.deepEqual(confined({ room: "films" }, "books"), { room: "books" });
  assert.deepEqual(confined({ view: "mentions" }, "books"), { room: "books" });
  assert.deepEqual(confined({ room: "books", thread: 3 }, "books"), { room: "books", thread: 3 });
  assert.deepEqual(confined({ view: "search" }, "books"), { view: "search" });
});

test("the route follows the address below its base", () => {
  const tab = new FakeTab("#/chat/books");
  const navigation = new Navigation({ name: "me", listed: () => undefined });
  navigation.attach(tab, "#/chat");
  assert.equal(navigation.route.room, "books");

  tab.visit("#/cluster", "push");

  assert.deepEqual(navigation.route, {});
});

test("the start route does not replace an address whose change has not been reported yet", () => {
  const tab = new FakeTab();
  const navigation = new Navigation({ name: "me", listed: () => undefined });
  navigation.attach(tab, "#");
  navigation.start({ room: "general" });
  assert.equal(tab.url.hash, "#/general");

  tab.visit("#/", "push");
  tab.rewrite("#/books/1", "push");
  navigation.start({ room: "general" });

  assert.equal(tab.url.hash, "#/books/1");
});

test("only a new destination adds a step to the history", () => {
  const tab = new FakeTab();
  const navigation = new Navigation({ name: "me", listed: () => undefined });
  navigation.attach(tab, "#");

  navigation.go({ room: "books" }, { replace: true });
  navigation.go({ room: "films" });
  navigation.go({ room: "films" });

  assert.deepEqual(
    tab.entries.map((entry) => new URL(entry).hash),
    ["#/books", "#/films"],
  );
});

test("only an address of this page names a route", () => {
  const navigation = new Navigation({ name: "me", listed: () => undefined });
  navigation.attach(new FakeTab(), "#");

  assert.equal(navigation.routeAt("https://chat.example.com/chat/#/books?at=7")?.at, 7);
  assert.equal(navigation.routeAt("https://other.example.com/chat/#/books"), undefined);
  assert.equal(navigation.routeAt("https://chat.example.com/chat/#sign-in=secret"), undefined);
});
