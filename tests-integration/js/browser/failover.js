import assert from "node:assert/strict";
import { test } from "node:test";
import { conversation, eventually, openAsOperator, register, say, startChat, texts, ticks, urls } from "./support.js";

const ROUNDS = 20;

test("the leader is killed in mid-conversation, and no message is lost or doubled", async (t) => {
  // The first URL is the leader's, so two of the pages lose the router that served them.
  const expected = new RegExp(`${new URL(urls[0]).host}|status of 50[24]`);
  const left = await register(t, "left", { expected });
  const right = await register(t, "right", { url: urls[1], expected });
  const operator = await openAsOperator(t, { expected });
  await operator.getByText("Healthy").first().waitFor();
  await startChat(left, "right");
  await say(left, "left 0");
  await conversation(right, "left").click();
  await say(right, "right 0");

  const talk = async (page, name) => {
    for (let round = 1; round < ROUNDS; round++) {
      await say(page, `${name} ${round}`);
      if (page === left && round === ROUNDS / 2) process.kill(Number(process.env.LEADER_PID), "SIGKILL");
    }
    await ticks(page, `${name} ${ROUNDS - 1}`, "Read");
  };
  await Promise.all([talk(left, "left"), talk(right, "right")]);

  const shown = await texts(left);
  for (const name of ["left", "right"]) {
    assert.deepEqual(shown.filter((text) => text.startsWith(name)), Array.from({ length: ROUNDS }, (_, round) => `${name} ${round}`));
  }
  assert.deepEqual(await texts(right), shown);
  await right.reload();
  await eventually(() => texts(right), shown);

  await operator.getByRole("article").getByText("Unreachable", { exact: true }).waitFor();
  await operator.getByRole("article").getByText("Leader", { exact: true }).waitFor();
  await operator.getByText("2 of 3 routers up").first().waitFor();
});
