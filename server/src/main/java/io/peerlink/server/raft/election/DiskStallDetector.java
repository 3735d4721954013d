package io.peerlink.server.raft.election;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices a leader whose disk hangs, and has another router lead: Ratis commits nothing that the leader's own disk lacks, but its
 * heartbeats go on, so that nobody stands against it. A follower may wait for its disk, as the others are a majority.
 *
 * <p>To be run from time to time, on one thread, which must not wait for that disk.
 */
public final class DiskStallDetector implements Runnable {
    /** Much longer than a busy disk takes for a sync. */
    static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Logger LOGGER = LoggerFactory.getLogger(DiskStallDetector.class);

    private final Supplier<Log> log;
    private final Runnable handOver;
    private final LongSupplier nanoTime;
    /** As of the last look; before the first one no index that there can be. */
    private long flushed = Long.MIN_VALUE;

    private long sinceNanos;

    /** {@code handOver} returns at once. */
    public DiskStallDetector(Supplier<Log> log, Runnable handOver, LongSupplier nanoTime) {
        this.log = log;
        this.handOver = handOver;
        this.nanoTime = nanoTime;
    }

    /**
     * A router's log now.
     *
     * @param last its last entry
     * @param flushed the last one that its disk has
     */
    public record Log(boolean isLeader, long last, long flushed) {}

    @Override
    public void run() {
        Log now = log.get();
        long nanos = nanoTime.getAsLong();
        if (!now.isLeader() || now.flushed() >= now.last() || now.flushed() != flushed) {
            flushed = now.flushed();
            sinceNanos = nanos;
        } else if (nanos - sinceNanos >= PATIENCE.toNanos()) {
            sinceNanos = nanos;
            LOGGER.error(
                    "the disk has taken no entry behind {} for {} s: another router is to lead",
                    flushed,
                    PATIENCE.toSeconds());
            handOver.run();
        }
    }
}
