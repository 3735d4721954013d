// An assistant that follows the rooms, and streams its answers. Its "model" is a plain local function, so no text leaves this machine.
import { setTimeout as sleep } from "node:timers/promises";
import type { FollowEvent, Job, PeerLinkClient } from "peerlink";

const MENTION = /^@assistant\b/i;
const RECENT_MS = 3_600_000;

/** Replace this with the streaming call of your model. */
async function* answerTo(question: string): AsyncGenerator<string> {
  const answer = /return|refund/i.test(question)
    ? "You can return any item within 30 days. Pack it as it came, and ask the seller for a label in this chat. The refund follows once the parcel has arrived."
    : "The warehouse packs, labels and ships each order, and reports every step in this chat. A parcel usually arrives within three days. Ask me about returns, too.";
  // A repeated job must start its stream with the same chunk, whatever the model says.
  yield "";
  for (const word of answer.split(/(?<= )/)) {
    await sleep(120);
    yield word;
  }
}

export async function startAssistant(market: PeerLinkClient): Promise<void> {
  const questions = market.queue("questions");
  await questions.ensure({ private: true });

  /** Every replica of the back end sees each question. The idempotency key makes one job of it. */
  async function enqueue(event: FollowEvent) {
    if (event.type !== "message") return;
    const { id, text = "", sent_at: sentAt } = event.message;
    if (!MENTION.test(text) || Date.now() - Date.parse(sentAt) > RECENT_MS)
      return;
    await market.send("questions", id, {
      idempotencyKey: id,
      orderKey: event.group,
      receipts: false,
    });
  }

  async function answer(job: Job) {
    const { id, group, text, thread } = await market.http.message(job.text);
    if (!group || !text) return;
    await market.stream(group, answerTo(text), {
      headers: { kind: "assistant" },
      inReplyTo: id,
      thread,
      idempotencyKey: id,
      receipts: false,
      signal: job.signal,
    });
  }

  questions.work(answer, { concurrency: 8 });
  // A real back end keeps the position in a FileStore or in its database. If the follower fails, the process ends.
  void market.http.backEnd("market").follow(new Map<string, string>(), enqueue);
}
