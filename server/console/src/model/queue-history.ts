import type { Queue } from "./queues.ts";

interface Sample {
  time: number;
  queue: Queue;
  added: number | null;
  done: number | null;
  failed: number | null;
  waiting: number;
  leased: number;
}

const HISTORY_MS = 180_000;
/** A rate spans this many polls, so that a slow queue does not alternate between 0 and 1. */
const RATE_SAMPLES = 5;

/** Three minutes of samples for the queues on the screen. */
export class QueueHistory {
  #samples: Map<string, Sample[]> = new Map();

  of(queue: string) {
    return this.#samples.get(queue) ?? [];
  }

  record(queues: Queue[]) {
    const time = Date.now();
    this.#samples = new Map(
      queues.map((queue) => {
        const earlier = this.of(queue.queue).filter((sample) => sample.time > time - HISTORY_MS);
        const base = earlier.slice(-RATE_SAMPLES).at(0);
        const rate = (total: "sent_total" | "confirmed_total" | "failed_total") =>
          base && time > base.time ? (Math.max(0, queue[total] - base.queue[total]) * 1000) / (time - base.time) : null;
        const rates = { added: rate("sent_total"), done: rate("confirmed_total"), failed: rate("failed_total") };
        return [
          queue.queue,
          [
            ...earlier,
            { time, queue, ...rates, waiting: queue.ready + queue.blocked + queue.delayed, leased: queue.leased },
          ],
        ];
      }),
    );
  }
}
