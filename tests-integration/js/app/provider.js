// A visitor follows a link to a message, and signs in through oidc-provider on the way.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startProvider } from "../sign-in/provider.js";
import { channel, click, inspect, linkFor, PHONE, profile, program, urls, user } from "./support.js";

const client = { client_id: "peerlink", redirect_uris: [`${urls[0]}/chat/`], token_endpoint_auth_method: "none" };
const account = (login, name) => [login, { email: `${login}@example.com`, email_verified: true, name }];
after(await startProvider(process.env.PROVIDER_ISS, client, Object.fromEntries([account("gil", "Gil Gray"), account("ida", "Ida Ives")])));

async function signInAt(page, login) {
  await click(page, "Continue with Club login");
  await page.locator("input[name=login]").fill(login);
  await page.keyboard.press("Enter");
}

test("a provider signs a visitor in, who then sees the linked message", async (t) => {
  const host = await user("Host");
  const room = await channel("news", [host, await user(undefined, "gil@example.com")]);
  await (await program(t, host)).send(room, "Doors open at six");
  const page = await (await profile(t, PHONE)).newPage();
  const signIn = (login) => signInAt(page, login);

  await page.goto(`${urls[0]}/chat/#/${room}?at=1`);
  await inspect(page, "provider");
  await signIn("stranger");
  await page.getByRole("alert").waitFor();
  await inspect(page, "provider-refused");
  await signIn("gil");

  await page.locator(".message.target", { hasText: "Doors open at six" }).waitFor();
  assert.equal(page.url(), `${urls[0]}/chat/#/${room}?at=1`);
  await page.getByLabel("Back to the list").click();
  await page.getByRole("button", { name: /Gil Gray/ }).waitFor();
});

test("a stranger is refused, and joins with an invitation that outlasts a failed attempt", async (t) => {
  const page = await (await profile(t, PHONE)).newPage();
  await page.goto(`${urls[0]}/chat/`);
  await signInAt(page, "ida");
  await page.getByRole("alert").getByText("is not a member of this chat").waitFor();
  await inspect(page, "provider-not-invited");

  // The provider remembers the refused login, and must ask again.
  await page.goto(`${urls[0]}/chat/#sign-in=${await linkFor()}`);
  await page.getByRole("heading", { name: "Welcome" }).waitFor();
  await inspect(page, "provider-invitation");
  await signInAt(page, "stranger");
  await page.getByRole("alert").getByText("cancelled").waitFor();
  await signInAt(page, "ida");

  await page.getByRole("button", { name: /Ida Ives/, includeHidden: true }).waitFor({ state: "attached" });
});
