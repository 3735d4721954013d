package io.peerlink.server.raft.election;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership when the leader's disk stalls.
 *
 * <p>Ratis commits nothing that is missing from the leader's own disk, but heartbeats continue, so no follower starts
 * an election. A follower with a stalled disk may wait, because the others form a majority. Run it periodically on one
 * thread that never waits for that disk.
 */
// Ratis workaround: stalled-disk
public final class DiskStallDetector implements Runnable {
    /** Much longer than an fsync on a busy disk. */
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger LOGGER = LoggerFactory.getLogger(DiskStallDetector.class);

    private final Supplier<Log> log;
    private final Runnable handOver;
    private final LongSupplier nanoTime;
    /** The flush index at the last check. The initial value differs from every real index. */
    private long flushed = Long.MIN_VALUE;

    private long sinceNanos;

    /** @param handOver starts a leadership transfer; must not block */
    public DiskStallDetector(Supplier<Log> log, Runnable handOver, LongSupplier nanoTime) {
        this.log = log;
        this.handOver = handOver;
        this.nanoTime = nanoTime;
    }

    /**
     * A snapshot of the log's progress.
     *
     * @param last the index of the last entry
     * @param flushed the index of the last entry on disk
     */
    public record Log(boolean isLeader, long last, long flushed) {}

    @Override
    public void run() {
        Log now = log.get();
        long nanos = nanoTime.getAsLong();
        if (!now.isLeader() || now.flushed() >= now.last() || now.flushed() != flushed) {
            flushed = now.flushed();
            sinceNanos = nanos;
        } else if (nanos - sinceNanos >= STALL_TIMEOUT.toNanos()) {
            sinceNanos = nanos;
            LOGGER.error(
                    "log writes stalled after index {} for {} s; transferring leadership",
                    flushed,
                    STALL_TIMEOUT.toSeconds());
            handOver.run();
        }
    }
}
