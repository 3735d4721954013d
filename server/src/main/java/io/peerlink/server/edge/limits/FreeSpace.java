package io.peerlink.server.edge.limits;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the disk has room for new messages. A router crashes if its disk fills up. One that rejects messages earlier can still
 * confirm, expire and trim them, which frees space. Only one thread may call {@link #refresh}. Any thread may read the result.
 */
public final class FreeSpace {
    private static final Logger LOGGER = LoggerFactory.getLogger(FreeSpace.class);

    private static final long SLACK_BYTES = 64 << 20;

    private final Path directory;
    private final LongSupplier reserve;
    private volatile boolean low;
    private volatile boolean leaderLow;

    /**
     * @param directory a directory on the monitored disk
     * @param reserveBytes the free space below which the disk is low; 0 disables the check
     */
    public FreeSpace(Path directory, long reserveBytes) {
        this(directory, () -> reserveBytes);
    }

    /** Creates an instance whose reserve, in bytes, changes over time. */
    public FreeSpace(Path directory, LongSupplier reserve) {
        this.directory = directory;
        this.reserve = reserve;
    }

    /** Measures the free space. To avoid flapping, the low state ends only when slightly more than the reserve is free. */
    public void refresh() {
        try {
            long reserveBytes = reserve.getAsLong();
            long free = Files.getFileStore(directory).getUsableSpace();
            boolean now = free < reserveBytes + (low ? Math.min(reserveBytes / 8, SLACK_BYTES) : 0);
            if (now != low) {
                low = now;
                LOGGER.warn(
                        "{} bytes are free in {}, disk-free-min is {}: new messages are {}",
                        free,
                        directory,
                        reserveBytes,
                        now ? "rejected" : "accepted again");
            }
        } catch (IOException e) {
            LOGGER.warn("cannot determine the free space in {}", directory, e);
        }
    }

    public void setLeaderLow(boolean isLow) {
        leaderLow = isLow;
    }

    /** Returns true if this router's disk or the leader's is low. */
    public boolean refusesMessages() {
        return low || leaderLow;
    }

    /** Returns true if this router's disk is low. */
    public boolean isLow() {
        return low;
    }
}
