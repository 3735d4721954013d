// LEADER_PID is the process of the first router.
import assert from "node:assert/strict";
import { test } from "node:test";
import { garden } from "./garden.js";
import { message, say, texts } from "./support.js";

test("the leader is killed in mid-conversation, and both end with the same messages", async (t) => {
  const { ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(ben.id), ben.open(ann.id)]);
  const rounds = Array.from({ length: 10 }, (_, round) => round);
  const talk = async (page, name) => {
    for (const round of rounds) {
      await say(page, `${name} ${round}`);
      if (page === laptop && round === 4) process.kill(Number(process.env.LEADER_PID), "SIGKILL");
    }
    await message(page, `${name} 9`).getByRole("img", { name: "Read" }).waitFor();
  };

  await Promise.all([talk(laptop, "ann"), talk(phone, "ben")]);

  const shown = await texts(laptop);
  for (const name of ["ann", "ben"]) {
    assert.deepEqual(
      shown.filter((text) => text.startsWith(name)),
      rounds.map((round) => `${name} ${round}`),
    );
  }
  assert.deepEqual(await texts(phone), shown);
});
