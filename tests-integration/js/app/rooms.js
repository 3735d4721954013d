// Direct conversations, and channels that members run.
import { test } from "node:test";
import { garden, unique } from "./garden.js";
import { act, button, click, composer, dialog, eventually, go, inspect, message, say, sidebar, texts, urls } from "./support.js";

test("the keyboard alone starts a direct conversation, whose ticks tell the truth", async (t) => {
  const { general, ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(general), ben.open("")]);
  await composer(laptop).waitFor();

  await laptop.keyboard.press("Control+k");
  await laptop.getByRole("dialog").getByRole("combobox").fill(ben.name.toLowerCase().slice(0, -1));
  await laptop.getByRole("option", { name: ben.name }).waitFor();
  await inspect(laptop, "switcher");
  await laptop.keyboard.press("Enter");
  await laptop.getByPlaceholder(`Message ${ben.name}`).waitFor();
  await laptop.keyboard.type("Coffee?\n");
  await message(laptop, "Coffee?").getByRole("img", { name: "Delivered" }).waitFor();
  await sidebar(phone, `${ann.name} 1 unread`).click();
  await message(laptop, "Coffee?").getByRole("img", { name: "Read" }).waitFor();
  await laptop.locator(".messages").focus();
  await laptop.keyboard.press("ArrowUp");
  await button(message(laptop, "Coffee?"), "React").waitFor();
  await inspect(laptop, "direct");
});

test("messages that are written offline arrive once and in order, also after a reload", async (t) => {
  const { ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(ben.id), ben.open(ann.id)]);
  await say(phone, "Coffee?");
  await message(laptop, "Coffee?").waitFor();

  await laptop.context().setOffline(true);
  await laptop.getByText("Reconnecting").waitFor();
  for (const text of ["offline 1", "offline 2", "offline 3"]) await say(laptop, text);
  await inspect(laptop, "offline");
  await laptop.goto("about:blank");
  await laptop.context().setOffline(false);
  await laptop.goto(`${urls[0]}/chat/#/~threads`);

  await eventually(() => texts(phone), ["Coffee?", "offline 1", "offline 2", "offline 3"]);
});

test("a block stops direct messages, and the refusal says what to do", async (t) => {
  const { ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open(ben.id), ben.open(ann.id)]);
  // After the block, Ben could no longer open the conversation.
  await composer(phone).waitFor();

  await click(laptop, "Options");
  await click(dialog(laptop), "Block");
  await laptop.getByText("You blocked this person.").first().waitFor();
  await click(laptop, "Options");
  await click(dialog(laptop), "View profile");
  await button(dialog(laptop), "Unblock").waitFor();
  await inspect(laptop, "profile");

  await say(phone, "hello?");
  await message(phone, "hello?").getByText("Not sent. This person or channel cannot be reached.").waitFor();
  await click(phone, "Discard");
  await message(phone, "hello?").waitFor({ state: "detached" });
});

test("a member runs a channel of her own", async (t) => {
  const { ann, ben } = await garden(t);
  const [laptop, phone] = await Promise.all([ann.open("~threads"), ben.open("")]);
  const title = unique("Seeds ");

  await sidebar(laptop, "Browse channels").click();
  await click(laptop, "Create");
  await laptop.getByLabel("Name", { exact: true }).fill(title);
  await inspect(laptop, "create");
  await click(laptop, "Create channel");
  await laptop.getByRole("heading", { name: title }).waitFor();
  await click(laptop, "Options");
  await inspect(laptop, "options");
  await click(dialog(laptop), "Edit name and topic");
  await laptop.getByRole("textbox", { name: "Topic" }).fill("Swap and share");
  await click(laptop, "Save");
  await click(laptop, "Invite people");
  await laptop.getByLabel("Find a person").fill(ben.name.split(" ")[1]);
  await click(laptop, `Invite ${ben.name}`);
  await laptop.getByText("Invited").waitFor();
  await click(dialog(laptop), "Close");

  await go(phone, "");
  await click(phone, "Join");
  await phone.getByText("Swap and share").waitFor();
  await say(phone, "buy my seeds");
  await click(laptop, "2 members");
  await button(laptop, `Manage ${ben.name}`).waitFor();
  await inspect(laptop, "members");
  await click(dialog(laptop), "Close");
  await act(message(laptop, "buy my seeds"), "More actions", "Delete");
  await laptop.getByText("Delete this message?").waitFor();
  await click(dialog(laptop), "Delete");
  await message(phone, "buy my seeds").waitFor({ state: "detached" });

  for (const verb of ["Remove", "Ban"]) {
    await click(laptop, "2 members");
    await click(laptop, `Manage ${ben.name}`);
    await click(dialog(laptop), verb);
    await laptop.getByText(`${verb} ${ben.name}?`).waitFor();
    await click(dialog(laptop), verb);
    await button(laptop, `Manage ${ben.name}`).waitFor({ state: "detached" });
    await click(laptop.getByRole("dialog", { name: /^1 member/ }), "Close");
    await phone.getByText(`Join #${title} to read it`).waitFor();
    await click(phone, "Join");
  }
  await phone.getByText("An admin has banned you from this channel.").waitFor();
});
