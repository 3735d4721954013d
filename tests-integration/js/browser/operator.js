import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../../../client/js/src/index.js";
import {
  assertAccessible, button, click, conversation, dialog, eventually, message, newToken, open, openAsOperator, operatorToken, program, register,
  signIn, texts, urls, view,
} from "./support.js";

const MARKUP = `<img src=x onerror=alert(1)><script>alert(2)</script><b id="injected">&amp;</b>`;
const deadLetters = (page) => page.getByRole("table", { name: "Dead letters" });

test("a dead letter is traced and retried, and the operator never receives its body", async (t) => {
  const producer = await program(t, "producer");
  const painter = await program(t, "painter");
  await producer.http.request("POST", "/v1/queues", { json: { name: "thumbnails", max_attempts: 1 } });
  await painter.http.joinGroup("thumbnails");
  let broken = true;
  painter.queue("thumbnails").work(() => {
    if (broken) throw new Error("unsupported image format");
  });
  const retried = await producer.send("thumbnails", "secret-body", { headers: { "secret-header": "1" } });
  const purged = await producer.send("thumbnails", "secret-body");

  const page = await openAsOperator(t);
  const responses = [];
  page.on("response", (response) => response.text().then((text) => responses.push(text), () => {}));
  await view(page, "Queues");
  await page.getByRole("link", { name: "thumbnails", exact: true }).click();
  await deadLetters(page).getByRole("row", { name: retried.id }).getByText("unsupported image format").waitFor();
  await click(page, `Purge ${purged.id}`);
  await click(dialog(page), "Purge");
  broken = false;
  await click(page, `Retry ${retried.id}`);
  await page.getByText("No dead letters").waitFor();

  await view(page, "Trace");
  await page.getByLabel("Message id").fill(retried.id);
  await click(page, "Trace");
  await page.getByText("Confirmed by painter").waitFor();
  const steps = await page.getByRole("list", { name: "Timeline" }).locator("b").allTextContents();
  assert.deepEqual(steps.slice(2, 6), ["Attempt by painter failed", "Became a dead letter", "Dead letter retried", "Leased to painter"]);
  assert.equal(await page.locator(".facts div", { hasText: "Attempts" }).locator("dd").textContent(), "2");
  await page.getByText(/^Committed at log index [\d,]+ in term \d+$/).waitFor();
  assert.equal((await producer.http.status(purged.id)).job.state, "FAILED");
  assert.ok(responses.some((text) => text.includes("unsupported image format")));
  assert.deepEqual(responses.filter((text) => text.includes("secret-")), []);
});

test("a trace shows the state of a job", async (t) => {
  const owner = await program(t, "tracer");
  await owner.http.request("POST", "/v1/queues", { json: { name: "traced", max_attempts: 1 } });
  const { id } = await owner.send("traced", "job");
  const page = await openAsOperator(t);
  await view(page, "Trace");
  await page.getByLabel("Message id").fill(id);
  await click(page, "Trace");
  await page.getByRole("heading", { name: id }).waitFor();
  assert.deepEqual(await page.locator("main .pill").allTextContents(), ["Ready"]);

  owner.queue("traced").work((job) => job.reject("unreadable"));
  await page.locator(".pill.bad", { hasText: "Dead letter" }).waitFor();
});

test("the list of peers names their issuer, and does not clip their presence", async (t) => {
  const page = await openAsOperator(t);
  const peer = { name: "u42", credential: "issuer", issuer: "shop", locked: false, online: true, backlog: 0 };
  await page.route("**/v1/cluster/peers?*", (route) => route.fulfill({ json: { peers: [peer], next: null } }));
  await view(page, "Peers");
  const row = page.getByRole("row", { name: "u42" });

  const overflow = await row.locator(".avatar").evaluate((avatar) => avatar.computedStyleMap().get("overflow").toString());
  assert.deepEqual([overflow, await row.locator("[data-label=Credential]").textContent()], ["visible", "JWT issuer shop"]);
});

test("every view has ordered headings, and labels that contain the visible text", async (t) => {
  const sender = await program(t, "audited");
  await sender.http.request("POST", "/v1/queues", { json: { name: "audits" } });
  const { id } = await sender.send("audits", "job");
  const user = await register(t, "auditor");
  await sender.send("auditor", "hello");
  const operator = await openAsOperator(t);

  for (const [page, path, loaded] of [
    [user, "chat/~threads", ".page .empty"],
    [user, "chat/audited", ".message"],
    [user, "cluster", ".command"],
    [operator, "chat", "form"],
    [operator, "cluster", ".router"],
    [operator, `trace/${id}`, ".timeline"],
    [operator, "queues/audits", "td button.danger"],
    [operator, "peers", "td .avatar"],
  ]) {
    await t.test(path, async () => {
      await page.locator(".nav").evaluate((nav, hash) => (nav.ownerDocument.location.hash = hash), `#/${path}`);
      await page.locator(loaded).first().waitFor();
      await assertAccessible(page);
    });
  }
  await operator.getByRole("button", { name: /^Manage/ }).first().click();
  await dialog(operator).waitFor();
  await assertAccessible(operator);
});

test("markup in bodies, headers, profiles, labels and reasons stays text", async (t) => {
  const mallory = await program(t, "mallory");
  await mallory.http.setProfile({ display_name: "<b id=injected>M</b>", description: MARKUP });
  await mallory.http.request("POST", "/v1/tokens", { json: { label: "<b id=injected>L</b>" } });
  await mallory.http.request("POST", "/v1/queues", { json: { name: "markup" } });
  mallory.queue("markup").work((job) => job.reject(MARKUP));
  const job = await mallory.send("markup", "x");
  const page = await register(t, "victim");
  const shows = async (scope, text) => {
    await scope.getByText(text).first().waitFor();
    assert.equal(await page.locator("#injected, img[src=x], body script").count(), 0);
  };

  await mallory.send("victim", MARKUP, { contentType: "text/html", headers: { note: MARKUP } });
  await shows(conversation(page, "mallory"), "<b id=injected>M</b>");
  await conversation(page, "mallory").click();
  await eventually(() => texts(page), [MARKUP]);
  await shows(message(page, MARKUP).locator(".headers"), MARKUP);
  await page.locator(".message .author").click();
  await shows(dialog(page), MARKUP);
  await shows(dialog(page), "<b id=injected>M</b>");
  await page.keyboard.press("Escape");

  await page.evaluate((token) => (location.hash = `#operator=${token}`), operatorToken);
  await view(page, "Queues");
  await page.getByRole("link", { name: "markup", exact: true }).click();
  await shows(deadLetters(page), MARKUP);
  await deadLetters(page).getByRole("link", { name: job.id }).click();
  await shows(page.getByRole("list", { name: "Timeline" }), MARKUP);
  await view(page, "Peers");
  await page.getByLabel("Filter by name").fill("mall");
  await click(page, "Manage mallory");
  await shows(dialog(page), "<b id=injected>L</b>");
});

test("the page has a strict content security policy", async (t) => {
  const response = await (await open(t)).reload();
  const policy = response.headers()["content-security-policy"];
  assert.match(policy, /default-src 'none'/);
  assert.doesNotMatch(policy, /unsafe|\*/);
});

test("a peer cannot open the operator views, but traces its own message", async (t) => {
  const token = await newToken("curious");
  const other = await program(t, "other");
  const own = await other.send("curious", "hello");
  await newToken("third");
  const foreign = await other.send("third", "private");
  const page = await open(t, { expected: /status of 40[13]/ });
  await signIn(page, token);
  await conversation(page, "other").waitFor();

  for (const name of ["Cluster", "Queues", "Groups", "Peers"]) {
    await view(page, name);
    await page.getByText("This view is for operators").waitFor();
  }
  await page.getByLabel("Sign-in link or operator token").fill(token);
  await click(page, "Sign in");
  await page.getByRole("alert").getByText(/not an operator's/).waitFor();
  const statuses = await page.evaluate(async (bearer) => {
    const paths = ["routers", "queues", "peers", "messages/other~third/1"];
    const get = (path) => fetch(`/v1/cluster/${path}`, { headers: { Authorization: `Bearer ${bearer}` } });
    return (await Promise.all(paths.map(get))).map((response) => response.status);
  }, token);
  assert.ok(statuses.every((status) => status === 401 || status === 403), String(statuses));

  await page.evaluate((forged) => (location.hash = `#operator=${forged}`), `${operatorToken.slice(0, -8)}AAAAAAAA`);
  await page.getByRole("alert").getByText(/signature/).waitFor();
  await page.getByText("This view is for operators").waitFor();

  await page.evaluate((id) => (location.hash = `#/trace/${id}`), own.id);
  await page.getByText("Delivered to curious").waitFor();
  await page.evaluate((id) => (location.hash = `#/trace/${id}`), foreign.id);
  await page.getByRole("alert").getByText(/not a participant/).waitFor();
});

test("an operator sees backlogs, invites a peer, and locks and recovers a name", async (t) => {
  const sender = await program(t, "sender");
  await newToken("sleeper");
  const waiting = await sender.send("sleeper", "wake up");
  const page = await openAsOperator(t);
  await page.getByText("Healthy").first().waitFor();
  assert.equal(new URL(page.url()).hash, "#/cluster");

  await view(page, "Peers");
  await click(page, "Create invite");
  await dialog(page).getByLabel("Name").fill("newcomer");
  await click(page, "Create");
  assert.match(await page.getByLabel("This is the invite code.").inputValue(), /^plinv_/);
  await page.keyboard.press("Escape");
  await click(page.getByRole("row", { name: "newcomer" }), "Revoke");
  await page.getByText("No unused invites").waitFor();

  await click(page, "With a backlog");
  await button(page, "Manage sender").waitFor({ state: "detached" });
  await click(page, "Manage sleeper");
  await dialog(page).getByRole("link", { name: waiting.id }).waitFor();
  await click(page, "Lock name");
  await click(dialog(page), "Lock name");
  const code = await page.getByLabel(/This code recovers the name/).inputValue();
  await page.keyboard.press("Escape");
  await page.getByRole("row", { name: "sleeper" }).getByText("Locked").waitFor();

  await view(page, "Chat");
  await click(page, "With a code");
  await page.getByLabel("Name", { exact: true }).fill("sleeper");
  await page.getByLabel("Invite or unlock code").fill(code);
  await click(page, "Register");
  await message(page, "wake up").waitFor();

  await click(page, "Sign out");
  await view(page, "Cluster");
  await page.getByText("This view is for operators").waitFor();
});

test("the console loads one script, because a proxy may open a connection for each", async (t) => {
  const page = await openAsOperator(t);
  await view(page, "Queues");

  const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.equal(loaded.filter((name) => name.endsWith(".js")).length, 1);
});

test("a blocked job leads to the replica that holds its order key", async (t) => {
  const { http } = await program(t, "biller");
  const instance = `<i id="injected">pod-1</i>`;
  await http.request("POST", "/v1/queues", { json: { name: "invoices", lease: "1h" } });
  const send = () => http.request("POST", "/v1/conversations/invoices/messages", { json: {}, query: { order_key: MARKUP } });
  const [first, second] = [await send(), await send()];
  await http.request("POST", "/v1/queues/invoices/leases", { query: { instance } });

  const page = await openAsOperator(t);
  const cell = (row, title) => page.getByRole("row", { name: row }).locator(`[data-label="${title}"]`);
  await view(page, "Queues");
  await page.getByRole("link", { name: "invoices", exact: true }).click();
  await page.getByRole("heading", { name: "Jobs 2" }).waitFor();
  assert.equal(await cell("invoices", "Blocked").textContent(), "1");
  for (const block of [true, false]) {
    await click(page, "Edit");
    await dialog(page).getByLabel("A dead letter blocks its order key").click();
    await click(dialog(page), "Save");
    await page.getByText("dead letters block their keys").waitFor({ state: block ? "visible" : "hidden" });
  }
  await click(page, "Leased");
  assert.equal(await cell(first.id, "Worker").textContent(), `biller (${instance})`);
  await click(page, "Blocked");
  assert.equal(await cell(second.id, "Order key").textContent(), MARKUP);

  await cell(second.id, "Blocked by").getByRole("link", { name: first.id }).click();
  await page.getByText(`Leased to biller (${instance})`).waitFor();
  await page.getByLabel("Message id").fill(second.id);
  await click(page, "Trace");
  await page.getByText(`Blocked by ${first.id}`).waitFor();
});

test("dead letters, scheduled jobs and traces show their order keys", async (t) => {
  const { http } = await program(t, "payer");
  await http.request("POST", "/v1/queues", { json: { name: "payouts" } });
  const send = (query) => http.request("POST", "/v1/conversations/payouts/messages", { json: {}, query });
  const { id } = await send({ order_key: MARKUP });
  await send({ order_key: "later", delay: "1h" });
  const { lease } = await http.request("POST", "/v1/queues/payouts/leases");
  await http.request("POST", `/v1/queues/payouts/leases/${lease}/reject`, { json: { jobs: [id] } });

  const page = await openAsOperator(t);
  const key = (table) => page.getByRole("table", { name: table }).locator(`[data-label="Order key"]`).textContent();
  await view(page, "Queues");
  await page.getByRole("link", { name: "payouts", exact: true }).click();
  assert.equal(await key("Dead letters"), MARKUP);
  await click(page, "Scheduled");
  assert.equal(await key("Scheduled jobs"), "later");
  await page.getByRole("link", { name: id }).click();
  assert.equal(await page.locator("dt:text-is('Order key') + dd").textContent(), MARKUP);
});

test("a link shows only the queue that it names, from any page of the list", async (t) => {
  const owner = await program(t, "queue-maker");
  for (let number = 100; number <= 150; number++) await owner.queue(`zz-${number}`).create();
  const page = await openAsOperator(t);
  await page.getByText("Healthy").first().waitFor();

  await page.evaluate(() => (location.hash = "#/queues/zz-15"));
  await page.getByRole("table", { name: "Queues" }).waitFor();
  assert.deepEqual(await page.getByRole("heading", { level: 2 }).allTextContents(), ["No queue is named zz-15"]);
  assert.equal(await page.getByText("Dead letters").count(), 0);

  await page.evaluate(() => (location.hash = "#/queues/zz-150"));
  await page.getByRole("heading", { name: "zz-150", exact: true }).waitFor();
});

test("an operator takes a checkpoint and transfers the leadership", async (t) => {
  const page = await openAsOperator(t);
  const follower = page.getByRole("article").filter({ has: button(page, "Make leader") }).first();
  const id = await follower.getAttribute("aria-label");
  const card = page.getByRole("article", { name: id });

  await click(card, "Take checkpoint");
  await page.getByText(`${id} has a checkpoint at index`).waitFor();
  await click(card, "Make leader");
  await card.getByText("Leader", { exact: true }).waitFor();
  await page.getByRole("list", { name: "Changes" }).getByText(`${id} took over`).waitFor();
});

test("a read-only operator sees the cluster and its queues, but no button that changes them", async (t) => {
  const owner = await program(t, "viewed");
  await owner.http.request("POST", "/v1/queues", { json: { name: "viewed-jobs" } });
  const job = await owner.send("viewed-jobs", "waiting");

  const page = await open(t, { path: `#operator=${process.env.READ_ONLY_TOKEN}` });
  await page.getByRole("navigation").getByText("Read-only").waitFor();
  await page.getByRole("article", { name: "n1" }).waitFor();
  assert.deepEqual(await page.getByRole("main").getByRole("button").allTextContents(), []);

  await view(page, "Queues");
  await page.getByRole("link", { name: "viewed-jobs", exact: true }).click();
  await page.getByRole("row", { name: job.id }).waitFor();
  assert.equal(await page.getByRole("button", { name: /Pause|Edit|Cancel|Purge/ }).count(), 0);

  await view(page, "Peers");
  await page.getByRole("heading", { name: "Invites", exact: true }).waitFor();
  assert.equal(await button(page, "Create invite").count(), 0);
});

test("an operator suspends a user and runs a managed group at phone width, and a read-only operator only looks", async (t) => {
  const api = new HttpApi({ url: urls, token: operatorToken });
  const { name } = await api.request("PUT", "/v1/issuers/shop/users/u%7C1", { json: { display_name: "<b>Ann</b>" } });
  await api.request("PUT", "/v1/issuers/shop/users/seller", { json: {} });
  const viewport = { width: 375, height: 700 };
  const page = await openAsOperator(t, { viewport });
  const assertFits = async (shown) => {
    await assertAccessible(shown);
    const wide = (all) => all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.localName);
    assert.deepEqual(await shown.locator("nav, main, dialog[open]").evaluateAll(wide), []);
  };

  await view(page, "Peers");
  await page.getByLabel("Filter by name").fill("seller");
  await click(page, "Manage seller");
  await click(dialog(page), "Suspend");
  await click(page.getByRole("dialog", { name: "Suspend seller?" }), "Suspend");
  const suspended = page.locator(".pill", { hasText: "Suspended" });
  await suspended.waitFor();
  await assertFits(page);
  await click(dialog(page), "Restore");
  await suspended.waitFor({ state: "detached" });
  await page.keyboard.press("Escape");

  await view(page, "Groups");
  await click(page, "Create group");
  await page.getByLabel("Issuer", { exact: true }).fill("shop");
  await page.getByLabel("Group name").fill("order-1");
  await page.getByLabel("Title").fill(MARKUP);
  await page.getByLabel("Users").fill("u|1\nnobody");
  await click(dialog(page), "Create");
  await dialog(page).getByText("1 user could not be added: nobody").waitFor();
  await assertFits(page);
  await page.keyboard.press("Escape");
  await page.getByLabel("Filter by issuer").fill("sho");
  await page.getByText("No groups match").waitFor();
  await page.getByLabel("Filter by issuer").fill("shop");
  await page.getByRole("row", { name: "order-1" }).getByText(MARKUP).waitFor();
  await assertFits(page);

  await click(page, "Manage order-1");
  await page.getByLabel("Users").fill("seller");
  const members = (shown) => shown.getByRole("list", { name: "Members" }).locator("b").allTextContents();
  await eventually(() => members(page), [name]);
  await click(dialog(page), "Add");
  await eventually(() => members(page), ["seller", name]);
  await assertFits(page);
  await click(page, "Remove seller");
  await click(dialog(page), "Remove");
  await eventually(() => members(page), [name]);

  const viewer = await open(t, { path: `#operator=${process.env.READ_ONLY_TOKEN}`, viewport });
  await viewer.getByRole("navigation").getByText("Read-only").waitFor();
  await view(viewer, "Groups");
  await click(viewer, "Manage order-1");
  await eventually(() => members(viewer), [name]);
  assert.equal(await viewer.getByRole("button", { name: /Create|Add|Remove|Delete/ }).count(), 0);
  await assertFits(viewer);

  await click(page, "Delete group");
  await click(page.getByRole("dialog", { name: "Delete order-1?" }), "Delete group");
  await page.getByText("No groups match").waitFor();
});

test("an operator creates and revokes sign-in links and ends sign-ins, and a read-only operator only looks", async (t) => {
  const api = new HttpApi({ url: urls, token: operatorToken });
  const displayName = "<b id=injected>Cat</b>";
  const { name } = await api.request("PUT", "/v1/issuers/club/users/cat@example.com", { json: { display_name: displayName } });
  const page = await openAsOperator(t, { expected: /status of 404/ });
  const links = (shown) => shown.getByRole("table", { name: "Sign-in links" });
  const devices = (shown) => shown.getByRole("list", { name: "Sign-ins" }).locator("bdi").allTextContents();
  const create = async (label) => {
    await click(dialog(page), "Create");
    const [address, secret] = (await page.getByLabel(label).inputValue()).split("#sign-in=");
    assert.equal(address, `${urls[0]}/chat/`);
    await page.keyboard.press("Escape");
    return secret;
  };
  const redeem = (link, label) => new HttpApi({ url: urls }).request("POST", "/v1/sign-ins", { json: { link, label } });
  const manage = async (shown) => {
    await shown.getByLabel("Filter by name").fill("club.");
    await click(shown, `Manage ${name}`);
  };

  await view(page, "Peers");
  await click(page, "Create link");
  await assertAccessible(page);
  await dialog(page).getByLabel("User", { exact: true }).fill("dog@example.com");
  await click(dialog(page), "Create");
  await dialog(page).getByRole("alert").getByText(/has no user "dog@example.com"/).waitFor();
  await dialog(page).getByLabel("User", { exact: true }).fill("Cat@Example.com");
  const first = await create(`This link signs in ${displayName}.`);
  await links(page).getByRole("row", { name }).getByText(displayName).waitFor();
  await click(page, "Create link");
  await click(dialog(page), "New users");
  await page.getByLabel("Number of users").fill("5");
  const shared = await create("This link creates 5 new users.");

  const phone = await redeem(first, MARKUP);
  await manage(page);
  await click(dialog(page), "Create link");
  await redeem(await create(`This link signs in ${displayName}.`), "Laptop");
  await page.keyboard.press("Escape");
  await manage(page);
  await eventually(() => devices(page), [MARKUP, "Laptop"]);
  await assertAccessible(page);
  assert.equal(await page.locator("#injected").count(), 0);

  const viewer = await open(t, { path: `#operator=${process.env.READ_ONLY_TOKEN}` });
  await viewer.getByRole("navigation").getByText("Read-only").waitFor();
  await view(viewer, "Peers");
  await links(viewer).getByText("5 new users").waitFor();
  assert.equal(await viewer.getByRole("button", { name: /Create|Revoke/ }).count(), 0);
  await manage(viewer);
  await eventually(() => devices(viewer), [MARKUP, "Laptop"]);
  assert.equal(await dialog(viewer).getByRole("button", { name: /Create|End/ }).count(), 0);

  await click(page, "End Laptop");
  await click(dialog(page), "End");
  await eventually(() => devices(page), [MARKUP]);
  await click(page, "End all");
  await click(dialog(page), "End all");
  await page.getByText("The user is not signed in.").waitFor();
  await assert.rejects(new HttpApi({ url: urls, token: phone.token }).request("GET", "/v1/me"), { code: "BAD_TOKEN" });
  await page.keyboard.press("Escape");
  await click(links(page).getByRole("row", { name: "5 new users" }), "Revoke");
  await page.getByText("No unused links").waitFor();
  await assert.rejects(redeem(shared), { code: "BAD_SIGN_IN" });
});

test("the Peers view has no sign-in links unless an issuer signs users in", async (t) => {
  const page = await openAsOperator(t);
  await page.route("**/v1/sign-in-methods", (route) => route.fulfill({ json: { issuers: [] } }));
  await Promise.all([page.waitForResponse("**/v1/sign-in-methods"), view(page, "Peers")]);
  await page.getByRole("table", { name: "Peers" }).waitFor();

  assert.equal(await page.getByRole("heading", { name: "Sign-in links" }).count(), 0);
});

test("a scheduled job is listed and removed", async (t) => {
  const reporter = await program(t, "reporter");
  await reporter.http.request("POST", "/v1/queues", { json: { name: "reports" } });
  await reporter.schedule("reports", "monthly", { delayMs: 3_600_000 });

  const page = await openAsOperator(t);
  await view(page, "Queues");
  await page.getByRole("link", { name: "reports", exact: true }).click();
  await click(page, /^Scheduled/);
  await click(page.getByRole("table", { name: "Scheduled jobs" }).getByRole("row", { name: "reporter" }), "Remove");
  await click(dialog(page), "Remove");

  await page.getByText("No scheduled jobs").waitFor();
  assert.deepEqual((await reporter.http.schedules()).scheduled, []);
});
