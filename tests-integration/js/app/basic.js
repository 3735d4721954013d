// The test of the default suite.
import { test } from "node:test";
import { garden } from "./garden.js";
import { message, say } from "./support.js";

test("a member signs in, sends a message, and sees the answer", async (t) => {
  const { general, ann, cat } = await garden(t);
  const laptop = await ann.open(general);

  await say(laptop, "Who waters **today**?");
  await laptop.locator(".message[data-id] strong", { hasText: "today" }).waitFor();
  await (await cat.connect()).send(general, "I do");

  await message(laptop, "I do").getByText(cat.name).waitFor();
});
