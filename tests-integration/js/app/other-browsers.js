// Signs in and sends a message in Firefox or WebKit.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Key } from "selenium-webdriver";
import { channel, program, urls, user } from "./api.js";
import { signedIn } from "./web-driver.js";

test(`a member signs in and chats in ${process.env.BROWSER}`, async (t) => {
  const [ann, cat] = [await user("Ann Lee"), await user("Cat Diaz")];
  const general = await channel("general", [ann, cat]);
  const { driver, find } = await signedIn(t, ann);

  await driver.get(`${urls[0]}/chat/#/${general}`);
  await (await find(".room textarea")).sendKeys("Who waters **today**?", Key.ENTER);
  const sent = await find(".message[data-id]", "Who waters today?");
  assert.equal(await sent.getAttribute("data-id"), `${general}/1`);

  await (await program(t, cat)).send(general, "I do");
  await find(".message", "I do");
  await driver.navigate().refresh();
  await find(".message strong", "today");
});
