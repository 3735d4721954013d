// The seed fixes the choices of actions, but not their timing. LIVE_SEEDS selects other seeds, and LIVE_OMIT leaves out kinds of actions.
// With LEADER_PID, the first seed kills that process.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { picker } from "../random.js";
import { Actions } from "./actions.js";
import { App } from "./app.js";
import { Community } from "./community.js";

const SEEDS = (process.env.LIVE_SEEDS ?? "1").split(" ").map(Number);
const OMITTED = process.env.LIVE_OMIT?.split(" ");
/** Each fault makes the devices read, which also repairs a wrong update. Most rounds therefore have no fault, and few actions. */
const CYCLE = ["calm", "calm", "calm", "loss", "calm", "calm", "calm", "stall"];
const ROUNDS = 6 * CYCLE.length;
const KILL_ROUND = ROUNDS / 2;
/** Longer than the interval in which a router merges the changes of a small room. */
const MERGE_MS = 300;
const JOURNAL_LINES = 120;
const JOURNAL_WIDTH = 600;

for (const seed of SEEDS) {
  test(`lists, timelines and badges equal a fresh read, and no signal leaks, seed ${seed}`, async (t) => {
    const [pick, chance] = [picker(seed), picker(-seed)];
    const community = await Community.create();
    const [owner, ann, ben, cyd] = community.users;
    const journal = [];
    const note = (line, app) => journal.push({ app, line: `${Math.round(performance.now())} ${app?.label ?? "*"} ${line}` });
    const start = (user, router, label) => {
      const onSignal = (signal) => community.secrets.inspect(user.name, signal);
      return App.start(t, user, { label, router, onSignal, journal: note });
    };
    const apps = await Promise.all([
      start(ann, 0, `${ann.name}'s phone`),
      start(ann, 1, `${ann.name}'s laptop`),
      start(ben, 2),
      start(cyd, 0),
      start(owner, 1),
    ]);
    const actions = new Actions(community, apps, pick, { omitted: OMITTED });
    for (const [index, app] of apps.entries()) {
      app.openConversations(index % 2 === 0 ? { threads: "apart", maxBody: 0 } : {});
      app.openThreads();
      actions.openTimeline(app);
      actions.openTimeline(app);
    }

    const act = async (count) => {
      for (let step = 0; step < count; step++) {
        note(await actions.next());
        await sleep(pick([0, 0, 0, 30]));
      }
    };
    const rounds = {
      calm: () => act(pick([1, 2, 4, 8, 12])),
      async stall() {
        const slow = apps.filter(() => pick([true, true, false]));
        for (const { link } of slow) link.stall();
        await act(10);
        await sleep(pick([0, MERGE_MS]));
        for (const { link } of slow) link.resume();
        await act(pick([0, 3]));
      },
      async loss() {
        for (const { link } of apps) link.losesNumbered = () => chance([true, false, false]);
        await act(10);
        await sleep(MERGE_MS);
        for (const { link } of apps) link.losesNumbered = () => false;
        // Only a later number can show the gap.
        for (const room of community.rooms.filter(({ kind }) => kind === "channel")) {
          note(`${owner.name} posts ${(await community.post(room, owner)).id} after the losses`);
        }
      },
      async kill() {
        await act(6);
        process.kill(Number(process.env.LEADER_PID), "SIGKILL");
        note("the leader is killed");
        await act(6);
      },
    };

    const kills = process.env.LEADER_PID && seed === SEEDS[0];
    try {
      for (let round = 0; round < ROUNDS; round++) {
        const kind = kills && round === KILL_ROUND ? "kill" : CYCLE[round % CYCLE.length];
        note(`round ${round}: ${kind}`);
        await rounds[kind]();
        const unsignalled = (user) => community.rooms.filter(({ uninformed }) => uninformed.has(user)).map(({ name }) => name);
        await Promise.all(apps.map((app) => app.becomesCurrent(unsignalled(app.user))));
        for (const { uninformed } of community.rooms) uninformed.clear();
        community.secrets.assertKept();
      }
    } catch (error) {
      const relevant = journal.filter(({ app }) => !app || app.label === error.device);
      for (const { line } of relevant.slice(-JOURNAL_LINES)) t.diagnostic(line.slice(0, JOURNAL_WIDTH));
      throw error;
    }

    const dropped = (way) => apps.reduce((sum, { link }) => sum + link.dropped[way], 0);
    const coverage = { ...community.secrets.coverage, "signals lost in stalls": dropped("stalled"), "signals lost silently": dropped("silently") };
    t.diagnostic(JSON.stringify(coverage));
    if (OMITTED) return;
    for (const [what, count] of Object.entries(coverage)) assert.ok(count > 0, `the run had ${what}`);
    assert.deepEqual(actions.missing, [], "every kind of action occurred");
  });
}
