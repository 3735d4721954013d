import assert from "node:assert/strict";
import { test } from "node:test";
import { SeenMentions } from "../../src/model/seen-mentions.ts";
import { serve } from "../support/session.ts";

const books = (unreadMentions: number, firstUnread = 10) => ({ key: "books", unread: 50, unreadMentions, firstUnread });

test("a seen mention leaves the badge, also after a reload and after a new mention", (t) => {
  serve(t, {});
  new SeenMentions("chat.me/").add(books(2), [40]);
  const seen = new SeenMentions("chat.me/");

  assert.equal(seen.subtractFrom(books(2)).unreadMentions, 1);
  seen.follow([books(3)]);
  assert.equal(seen.subtractFrom(books(3)).unreadMentions, 2);
});

test("a seen mention that is read or deleted hides no other one", (t) => {
  serve(t, {});
  for (const later of [books(1, 41), books(1)]) {
    const seen = new SeenMentions("chat.me/");
    seen.add(books(2), [40]);

    seen.follow([later]);

    assert.equal(seen.subtractFrom(later).unreadMentions, 1);
  }
});
