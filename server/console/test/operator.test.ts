import assert from "node:assert/strict";
import { test } from "node:test";
import { detailsOf } from "@peerlink/ui/errors.ts";
import { listRouters } from "../src/model/cluster.ts";
import { Operator } from "../src/model/operator.ts";

const site = (cluster: string) => ({
  cluster,
  urls: ["http://127.0.0.1:1"],
  registration: "open",
  bodyBytesMax: 1,
  operatorTokenNeeded: true,
});

test("a poll that follows a sign-out sends no request", async (t) => {
  const fetch = t.mock.method(globalThis, "fetch", async () => Response.json({}));
  const operator = new Operator(site("signed-out"));
  operator.useLink("#operator=plo_secret");
  operator.signOut();

  await assert.rejects(listRouters(operator), { code: "OPERATOR_NEEDED" });
  assert.equal(fetch.mock.callCount(), 0);
});

test("a refused token is forgotten, and the refusal is kept for the sign-in form", async (t) => {
  t.mock.method(globalThis, "fetch", async () =>
    Response.json(
      { code: "OPERATOR_NEEDED", detail: "expired" },
      { status: 401, headers: { "Content-Type": "application/problem+json" } },
    ),
  );
  const operator = new Operator(site("refused"));
  operator.useLink("#operator=plo_secret");
  assert.equal(operator.admitted, true);

  await assert.rejects(listRouters(operator), { code: "OPERATOR_NEEDED" });

  assert.equal(operator.admitted, false);
  assert.equal(detailsOf(operator.refusal).code, "OPERATOR_NEEDED");
});
