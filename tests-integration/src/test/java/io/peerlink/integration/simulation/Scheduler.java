package io.peerlink.integration.simulation;

import java.time.Instant;
import java.time.InstantSource;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * A single-threaded event queue in virtual time. All randomness comes from the seed, so a seed always gives the same order. Times are
 * nanoseconds since the start of the run.
 */
final class Scheduler {
    private static final long EPOCH_MS = 1_700_000_000_000L;

    private final PriorityQueue<Planned> queue = new PriorityQueue<>();
    private final Random random;
    private final Trace trace;
    /** The initial value of the simulated {@link System#nanoTime}. It is arbitrary, and may be close to overflow. */
    private final long nanoOrigin;

    private long now = 1;
    private long planned;

    /** A scheduled task. Tasks with the same time run in the order of scheduling. */
    private record Planned(long nanos, long number, Runnable task) implements Comparable<Planned> {
        @Override
        public int compareTo(Planned other) {
            int order = Long.compare(nanos, other.nanos);
            return order != 0 ? order : Long.compare(number, other.number);
        }
    }

    Scheduler(long seed, Trace trace) {
        this.random = new Random(seed);
        this.trace = trace;
        this.nanoOrigin = random.nextBoolean() ? random.nextLong() : Long.MAX_VALUE - random.nextInt();
    }

    long now() {
        return now;
    }

    long nanoTime() {
        return nanoOrigin + now;
    }

    /** Returns a wall clock with this offset. */
    InstantSource wallClock(long aheadMs) {
        return () -> Instant.ofEpochMilli(EPOCH_MS + aheadMs + now / 1_000_000);
    }

    Random random() {
        return random;
    }

    Trace trace() {
        return trace;
    }

    /** Returns a random number up to this one, strongly skewed towards small values like real latencies. */
    long upTo(long nanos) {
        double share = random.nextDouble();
        return (long) (nanos * share * share * share);
    }

    /** Returns true with a probability of 1 / {@code times}. */
    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    void at(long nanos, Runnable task) {
        queue.add(new Planned(Math.max(now, nanos), planned++, task));
    }

    void after(long nanos, Runnable task) {
        at(now + nanos, task);
    }

    /** Runs the next task, unless it is scheduled after the limit. */
    boolean step(long limit) {
        Planned next = queue.peek();
        if (next == null || next.nanos > limit) {
            now = Math.max(now, limit);
            return false;
        }
        queue.remove();
        now = next.nanos;
        next.task.run();
        return true;
    }
}
