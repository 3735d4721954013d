import assert from "node:assert/strict";
import { test } from "node:test";
import { deviceLabel, HttpApi, SignInApi, signInSecret, signInUrl, withoutSignIn } from "../src/index.js";

const URLS = ["http://a.invalid", "http://b.invalid", "http://c.invalid"];
const PAGE = "https://chat.invalid/chat/";
const RETURNED = `${PAGE}?code=c1&state=s1`;
const SIGNED_IN = { name: "cat", token: "t1" };
const LOST = () => Promise.reject(new TypeError("Failed to fetch"));
const SILENT = ({ signal }) => new Promise((resolve, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
const problem = (code, retryable, more) => () => Response.json({ code, retryable, ...more }, { status: 503, headers: { "Content-Type": "application/problem+json" } });

/** Routers that answer each path with its scripted responses, and then with success. */
function routers(script = {}) {
  const calls = [];
  const items = new Map();
  const storage = { getItem: async (key) => items.get(key), setItem: async (key, value) => items.set(key, value), removeItem: async (key) => items.delete(key) };
  const fetch = async (url, request) => {
    const { host, pathname: path } = url;
    calls.push({ host: host[0], path, method: request.method, key: request.headers.get("Idempotency-Key"), json: request.body && JSON.parse(request.body) });
    const scripted = script[path]?.shift();
    if (scripted) return scripted(request);
    return Response.json(path.endsWith("/start") ? { url: "https://provider.invalid/login", state: "s1", verifier: "v1" } : SIGNED_IN);
  };
  return {
    calls,
    items,
    fetch,
    page: (options) => new SignInApi({ url: URLS, storage, fetch, ...options }),
    redemptions: () => calls.filter(({ path }) => path === "/v1/sign-ins"),
  };
}

async function atProvider(script) {
  const cluster = routers(script);
  await cluster.page().start("community", { redirectUri: PAGE, returnTo: "#/rooms/garden" });
  return cluster;
}

test("a link's secret is in the fragment", () => {
  const link = signInUrl(`${PAGE}?lang=de#/rooms/garden`, "pll_cat_0a");

  assert.equal(link, `${PAGE}?lang=de#sign-in=pll_cat_0a`);
  assert.equal(signInSecret(link), "pll_cat_0a");
  for (const other of [PAGE, `${PAGE}?sign-in=x`, `${PAGE}#sign-in=`, `${PAGE}#/rooms/%`]) assert.equal(signInSecret(other), undefined);
  assert.throws(() => signInUrl(PAGE, undefined), TypeError);
});

test("an address loses only its sign-in", () => {
  assert.equal(withoutSignIn(`${PAGE}?lang=de#sign-in=pll_0a`), `${PAGE}?lang=de`);
  assert.equal(withoutSignIn(`${RETURNED}&iss=x&session_state=y#/rooms`), `${PAGE}#/rooms`);
  assert.equal(withoutSignIn(`${RETURNED}&lang=de&scope=openid&authuser=0&hd=example.com&prompt=none`), `${PAGE}?lang=de`);
  assert.equal(withoutSignIn(`${PAGE}?code=SALE#/rooms`), `${PAGE}?code=SALE#/rooms`);
});

test("the provider's iss and the invitation reach the router, and the provider gets no invitation", async () => {
  const { page, calls, redemptions } = routers();
  await page().start("community", { redirectUri: PAGE, invitation: "pll_0a" });

  await page().finish(`${RETURNED}&iss=https%3A%2F%2Fprovider.invalid`);

  assert.deepEqual(calls[0].json, { issuer: "community", redirect_uri: PAGE });
  assert.partialDeepStrictEqual(redemptions()[0].json, { iss: "https://provider.invalid", invitation: "pll_0a" });
});

test("chooseAccount makes the provider ask who is signing in", async () => {
  const promptAt = async (url, chooseAccount) => {
    const { page } = routers({ "/v1/sign-ins/start": [() => Response.json({ url, state: "s1", verifier: "v1" })] });
    return (await page().start("community", { redirectUri: PAGE, chooseAccount })).url.slice(url.length);
  };

  assert.equal(await promptAt("https://provider.invalid/login?state=s1", false), "");
  assert.equal(await promptAt("https://provider.invalid/login?state=s1", true), "&prompt=login");
  assert.equal(await promptAt("https://accounts.google.com/auth?state=s1", true), "&prompt=select_account");
});

test("iss is left out only for a router that does not know the field", async () => {
  const refusing = (detail) => atProvider({ "/v1/sign-ins": [problem("BAD_REQUEST", false, { detail })] });
  const [old, current] = [await refusing('unknown field "iss"'), await refusing("the label is too long")];

  assert.equal((await old.page().finish(`${RETURNED}&iss=x`)).token, "t1");
  await assert.rejects(current.page().finish(`${RETURNED}&iss=x`), { code: "BAD_REQUEST" });

  assert.deepEqual([old, current].map(({ redemptions }) => redemptions().map(({ json }) => json.iss)), [["x", undefined], ["x"]]);
});

test("a label names the browser and the system", () => {
  const webKit = "AppleWebKit/537.36 (KHTML, like Gecko)";
  const labels = {
    "Mozilla/5.0 (Android 14; Mobile; rv:128.0) Gecko/128.0 Firefox/128.0": "Firefox on Android",
    [`Mozilla/5.0 (Linux; Android 10; K) ${webKit} Chrome/126.0.0.0 Mobile Safari/537.36`]: "Chrome on Android",
    [`Mozilla/5.0 (Windows NT 10.0; Win64; x64) ${webKit} Chrome/126.0.0.0 Safari/537.36 Edg/126.0.0.0`]: "Edge on Windows",
    [`Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) ${webKit} Version/17.5 Mobile/15E148 Safari/604.1`]: "Safari on iPhone",
    "Mozilla/5.0 (X11; Linux x86_64) Unknown/1": "Linux",
    "curl/8.5.0": "",
  };

  for (const [userAgent, label] of Object.entries(labels)) assert.equal(deviceLabel(userAgent), label);
});

test("a redemption keeps one random key across lost responses, silence and an election", async () => {
  const { page, calls } = routers({ "/v1/sign-ins": [LOST, SILENT, problem("NOT_LEADER", true)] });
  const signIn = page({ attemptTimeoutMs: 20 });

  assert.deepEqual(await signIn.redeemLink("pll_0a", { displayName: "Cat", label: "Phone" }), SIGNED_IN);
  await signIn.redeemLink("pll_0a");
  await signIn.redeemLink("pll_0a", { idempotencyKey: "from-before-the-reload" });

  const [{ key, json }] = calls;
  assert.match(key, /^[0-9a-f]{32}$/);
  assert.deepEqual(json, { link: "pll_0a", display_name: "Cat", label: "Phone" });
  assert.deepEqual(calls.slice(0, 4).map((call) => [call.host, call.key]), [["a", key], ["b", key], ["c", key], ["a", key]]);
  assert.notEqual(calls[4].key, key);
  assert.equal(calls[5].key, "from-before-the-reload");
});

test("a refusal and a provider's outage are not repeated, and keep the router", async () => {
  const { page, calls } = routers({ "/v1/sign-ins": [problem("BAD_SIGN_IN", false)], "/v1/sign-ins/start": [problem("PROVIDER_UNAVAILABLE", true)] });
  const signIn = page();

  await assert.rejects(signIn.redeemLink("pll_0a"), { code: "BAD_SIGN_IN" });
  await assert.rejects(signIn.start("community", { redirectUri: PAGE }), { code: "PROVIDER_UNAVAILABLE" });
  await signIn.methods();

  assert.deepEqual(calls.map(({ host }) => host), ["a", "a", "a"]);
});

test("at the deadline, only a redemption can have an unknown outcome", async () => {
  const refusals = Array(20).fill(problem("NOT_LEADER", true));
  const { page } = routers({ "/v1/sign-ins": [LOST, ...refusals], "/v1/sign-ins/preview": Array(20).fill(LOST) });

  await assert.rejects(page({ timeoutMs: 100 }).redeemLink("pll_0a"), { code: "OUTCOME_UNKNOWN" });
  await assert.rejects(page({ timeoutMs: 100 }).previewLink("pll_0a"), { code: "UNAVAILABLE" });
});

test("a signal ends the wait for a rate limit", async () => {
  const { page, calls } = routers({ "/v1/sign-ins": [problem("RATE_LIMITED", true, { retry_after_ms: 20_000 })] });
  const wait = new AbortController();
  setTimeout(() => wait.abort(), 100);

  await assert.rejects(page().redeemLink("pll_0a", { signal: wait.signal }), { code: "CLOSED" });
  assert.equal(calls.length, 1);
});

test("another page finishes a sign-in once", async () => {
  const { page, items, redemptions } = await atProvider();

  assert.deepEqual(await page().finish(RETURNED, { label: "Phone" }), { ...SIGNED_IN, returnTo: "#/rooms/garden" });
  assert.equal(await page().finish(RETURNED), undefined);

  assert.deepEqual(redemptions().map(({ json }) => json), [{ issuer: "community", redirect_uri: PAGE, code: "c1", verifier: "v1", label: "Phone" }]);
  assert.equal(items.size, 0);
});

test("an address with a foreign state sends nothing, and leaves the started sign-in", async () => {
  const { page, calls } = await atProvider();

  for (const query of ["", "?code=c2", "?code=c2&state=", "?code=c2&state=s2", "?error=access_denied&state=s2", "?state=s1"]) {
    assert.equal(await page().finish(PAGE + query), undefined, query);
  }

  assert.equal(calls.length, 1);
  assert.equal((await page().finish(RETURNED)).token, "t1");
});

test("a provider's error ends the sign-in", async () => {
  for (const [error, expected] of [
    ["access_denied", { code: "SIGN_IN_DENIED", category: "FORBIDDEN" }],
    ["server_error", { code: "PROVIDER_UNAVAILABLE", message: /server_error/ }],
    ["Call+555", { code: "PROVIDER_UNAVAILABLE", message: /an error$/ }],
  ]) {
    const { page, items } = await atProvider();

    await assert.rejects(page().finish(`${PAGE}?error=${error}&state=s1`), expected);
    assert.equal(items.size, 0);
  }
});

test("a code goes to one running router, also after a reload", async () => {
  const { page, items, redemptions } = await atProvider({
    "/v1/sign-in-methods": [LOST],
    "/v1/sign-ins": [LOST, problem("NOT_LEADER", true), problem("PROVIDER_UNAVAILABLE", true), problem("BAD_SIGN_IN", false)],
  });

  await assert.rejects(page().finish(RETURNED), { code: "PROVIDER_UNAVAILABLE" });
  await assert.rejects(page().finish(RETURNED), { code: "BAD_SIGN_IN" });

  assert.deepEqual(redemptions().map(({ host }) => host), ["b", "b", "b", "b"]);
  assert.equal(new Set(redemptions().map(({ key }) => key)).size, 1);
  assert.equal(items.size, 0);
});

test("a server must pass a storage, because all its users would share Node's sessionStorage", async () => {
  const signIn = new SignInApi({ url: URLS, fetch: routers().fetch });

  await assert.rejects(signIn.start("community", { redirectUri: PAGE }), /pass the option storage/);
});

test("a page supplies the address and the storage", async (t) => {
  const { fetch, calls } = routers();
  const items = new Map([["peerlink.sign-in", "{damaged"]]);
  const sessionStorage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value), removeItem: (key) => items.delete(key) };
  const signIn = new SignInApi({ url: URLS, fetch });
  await assert.rejects(signIn.finish(), /pass url/);
  for (const [name, value] of Object.entries({ sessionStorage, location: { href: `${RETURNED}#/rooms` } })) {
    Object.defineProperty(globalThis, name, { value, configurable: true });
    t.after(() => delete globalThis[name]);
  }

  assert.equal(await signIn.finish(), undefined);
  await signIn.start("community");

  assert.equal(calls[0].json.redirect_uri, PAGE);
  assert.equal((await signIn.finish()).token, "t1");
});

test("a sign-out whose response is lost succeeds at the next router", async () => {
  const { fetch, calls } = routers({ "/v1/me/sign-in": [LOST, problem("BAD_TOKEN", false), LOST, LOST, LOST] });
  const { signIns } = new HttpApi({ url: URLS, token: "t1", fetch });

  await signIns.signOut();

  assert.deepEqual(calls.map(({ host }) => host), ["a", "b"]);
  await assert.rejects(signIns.signOut(), { code: "OUTCOME_UNKNOWN" });
});

test("a missing id does not end all sign-ins", async () => {
  const { fetch, calls } = routers();
  const { signIns } = new HttpApi({ url: URLS, token: "t1", fetch });

  for (const id of ["", ".", undefined]) await assert.rejects(signIns.end(id), TypeError);
  assert.deepEqual(calls, []);
});
