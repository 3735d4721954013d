package io.peerlink.server.agreement;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This router's reading of the {@link ClusterTime}, with which it timestamps entries when it leads. It is the later of real time and the
 * last applied entry's time, which it advances at the slow rate. The gap therefore needs no state of its own, and survives a restart or an
 * election. A wrong local clock that never reached the log leaves no gap. Thread-safe.
 */
public final class ClusterClock implements ClusterTime, InstantSource {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterClock.class);

    private final InstantSource real;
    private final LongSupplier monotonicMs;
    private final LongSupplier appliedMs;
    private final LongSupplier leaderChanges;
    private final AtomicReference<Anchor> anchor = new AtomicReference<>(new Anchor(0));

    private boolean warned;

    /** The highest difference between an applied time and the slowed monotonic clock since one change of the leader. */
    private static final class Anchor {
        private final long leaderChanges;
        private final LongAccumulator offsetMs = new LongAccumulator(Math::max, Long.MIN_VALUE);

        private Anchor(long leaderChanges) {
            this.leaderChanges = leaderChanges;
        }
    }

    /**
     * @param appliedMs supplies the time of the last applied entry, without blocking
     * @param leaderChanges supplies the number of leader changes that this router has seen, without blocking
     */
    public ClusterClock(
            InstantSource real, LongSupplier monotonicMs, LongSupplier appliedMs, LongSupplier leaderChanges) {
        this.real = real;
        this.monotonicMs = monotonicMs;
        this.appliedMs = appliedMs;
        this.leaderChanges = leaderChanges;
    }

    @Override
    public long millis() {
        return Math.max(slowMillis(), real.millis());
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public long realMillis() {
        return real.millis();
    }

    @Override
    public long aheadMs() {
        return Math.max(0, slowMillis() - real.millis());
    }

    private long slowMillis() {
        LongAccumulator offsetMs = currentAnchor().offsetMs;
        // In the other order, a pause between the two readings would move the clock ahead.
        long applied = appliedMs.getAsLong();
        long slowed = (long) (monotonicMs.getAsLong() * SLOW_RATE);
        offsetMs.accumulate(applied - slowed);
        return slowed + offsetMs.get();
    }

    /**
     * Returns the anchor, which is reset after each leader change. A restarted leader's clock excludes its downtime. Without the reset, a
     * router that stayed up would be ahead of the log, and deadlines would pass early once it leads.
     */
    private Anchor currentAnchor() {
        long changes = leaderChanges.getAsLong();
        Anchor known = Objects.requireNonNull(anchor.get());
        return known.leaderChanges >= changes
                ? known
                : anchor.updateAndGet(latest -> latest.leaderChanges >= changes ? latest : new Anchor(changes));
    }

    /** Logs the start and the end of a gap. Call it periodically. */
    public synchronized void logGap() {
        long aheadMs = aheadMs();
        // Two clocks that both agree with the majority can differ by twice the tolerance.
        if (!warned && aheadMs > 2 * AgreedClock.TOLERANCE_MS) {
            warned = true;
            LOGGER.warn(
                    "the cluster clock is {} s ahead of real time, because clocks were set back. Timestamps are too late,"
                            + " and durations take 25% longer, until the gap closes at {}",
                    aheadMs / 1_000, real.instant().plusMillis((long) (aheadMs / (1 - SLOW_RATE))));
        } else if (warned && aheadMs <= AgreedClock.TOLERANCE_MS) {
            warned = false;
            LOGGER.info("the cluster clock agrees with real time");
        }
    }
}
