// One member uses two devices at random, while another keeps writing. SEED and STEPS select the run.
import assert from "node:assert/strict";
import { test } from "node:test";
import { HttpApi } from "../../../client/js/src/index.js";
import { garden } from "./garden.js";
import { button, enter, eventually, go, PHONE, profile, tokenOf, urls } from "./support.js";

const SEED = Number(process.env.SEED ?? 3);
const STEPS = Number(process.env.STEPS ?? 90);

/** Runs in each page. It simulates a hidden tab, and reports the messages that a painted frame has shown. */
function watchScreen() {
  const isHidden = () => sessionStorage.getItem("hidden") === "true";
  Object.defineProperty(document, "hidden", { get: isHidden });
  document.hasFocus = () => !isHidden();
  const reported = new Set();
  const look = () => {
    const list = document.querySelector("peerlink-chat")?.shadowRoot?.querySelector(".room .messages");
    const box = list?.getBoundingClientRect();
    const shown = [...(list && !isHidden() ? list.querySelectorAll("[data-id]") : [])]
      .filter((row) => row.getBoundingClientRect().bottom > box.top && row.getBoundingClientRect().top < box.bottom)
      .map((row) => row.dataset.id)
      .filter((id) => !reported.has(id));
    shown.forEach((id) => reported.add(id));
    if (shown.length > 0) window.reportShown(shown);
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

const frames = (page, count = 3) =>
  page.evaluate(async (left) => {
    while (left-- > 0) await new Promise(requestAnimationFrame);
  }, count);

const scrollBy = (page, screens) =>
  page.evaluate((factor) => {
    const list = document.querySelector("peerlink-chat").shadowRoot.querySelector(".room .messages");
    list?.scrollBy(0, factor * list.clientHeight);
  }, screens);

function setHidden(page, hidden) {
  return page.evaluate((value) => {
    sessionStorage.setItem("hidden", value);
    document.dispatchEvent(new Event("visibilitychange"));
  }, String(hidden));
}

test(`no message that was never visible is read (seed ${SEED})`, async (t) => {
  let state = SEED * 7_919;
  const below = (bound) => Math.floor(((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647) * bound);
  const any = (choices) => choices[below(choices.length)];
  const { general, ann, cat } = await garden(t);
  const writer = await cat.connect();
  const api = new HttpApi({ url: urls, token: await tokenOf(ann.id) });
  const shown = new Set();
  let [last, excusedUpTo] = [0, 0];

  const pages = await Promise.all(
    [{}, PHONE].map(async (device) => {
      const context = await profile(t, device);
      await context.exposeFunction("reportShown", (ids) => ids.forEach((id) => shown.add(Number(id.split("/")[1]))));
      await context.addInitScript(watchScreen);
      const page = await enter(context, ann.id);
      await go(page, general);
      return page;
    }),
  );
  const offline = new Set();
  async function setOffline(page, isOffline) {
    await page.context().setOffline(isOffline);
    offline[isOffline ? "add" : "delete"](page);
  }
  async function post(count) {
    const texts = Array.from({ length: count }, () => `message ${++last}${"\nand more".repeat(any([0, 0, 0, 1, 6]))}`);
    await Promise.all(texts.map((text) => writer.send(general, text)));
  }
  async function press(page, name) {
    const found = button(page.locator(".room"), name);
    if ((await found.count()) === 0) return;
    // The button can act after later messages have arrived only if its device is offline.
    if (offline.has(page)) return;
    excusedUpTo = last;
    await found.evaluateAll((buttons) => buttons[0]?.click());
    await eventually(async () => (await readMark()) > 0, true);
    await frames(page, 20);
  }
  const actions = {
    postOne: () => post(1),
    postSome: () => post(5 + below(30)),
    flood: () => post(any([60, 60, 230])),
    scroll: (page) => scrollBy(page, 0.8),
    readOn: async (page) => {
      for (let screens = 0; screens < 4; screens++) await scrollBy(page, 0.8).then(() => frames(page, 2));
    },
    scrollBack: (page) => scrollBy(page, -0.8),
    jump: (page) => scrollBy(page, any([-5, 5, 50])),
    open: (page) => go(page, general),
    openLink: (page) => go(page, `${general}?at=${1 + below(last)}`),
    leave: (page) => go(page, "~threads"),
    hide: (page) => setHidden(page, true),
    show: (page) => setHidden(page, false),
    disconnect: (page) => setOffline(page, true),
    reconnect: (page) => setOffline(page, false),
    reload: (page) => setOffline(page, false).then(() => page.reload()).then(() => page.locator(".layout").waitFor()),
    newest: (page) => press(page, "Newest messages"),
    markRead: (page) => press(page, "Mark as read"),
  };
  const choices = [...Object.keys(actions), "readOn", "readOn", "show", "show", "reconnect", "open", "postSome"];

  const listed = async () => (await api.conversations({ threads: "apart" })).conversations[0];
  const readMark = async () => (await listed()).read_up_to;
  const history = [];
  async function check() {
    const mark = await readMark();
    await Promise.all(pages.map((page) => frames(page, 2)));
    const unseen = Array.from({ length: mark }, (_, index) => index + 1).filter((each) => each > excusedUpTo && !shown.has(each));
    assert.deepEqual(unseen, [], `read but never visible after step ${history.length}: ${history.slice(-12).join(", ")}`);
  }

  await post(3);
  for (let step = 0; step < STEPS; step++) {
    const [name, device] = [any(choices), below(2)];
    history.push(`${name}(${device})`);
    await actions[name](pages[device]);
    await frames(pages[device]);
    await check();
  }

  // Reading does read: the mark reaches the end when one device scrolls from the first unread message on.
  const [laptop, phone] = pages;
  await setHidden(phone, true);
  await go(laptop, "~threads");
  await setHidden(laptop, false);
  await actions.reload(laptop);
  await go(laptop, general);
  await laptop.locator(".room [data-id]").first().waitFor();
  await frames(laptop);
  await eventually(async () => {
    await actions.readOn(laptop);
    return (await listed()).unread;
  }, 0);
  await check();
  t.diagnostic(`${last} messages, of which ${shown.size} were visible`);
});
