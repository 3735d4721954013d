package io.peerlink.server.raft;

import io.peerlink.server.config.ServerConfig;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/**
 * Counts the log entries in flight, and decides when the next one may follow.
 *
 * <p>Full entries are pipelined up to {@code batches-in-flight}. A small entry waits for those in flight, unless they are waiting for the
 * network ({@link NetworkDelay}). An entry beyond {@code batches-in-flight} is allowed only while the bytes in flight stay below that many
 * full entries. Not thread-safe.
 */
public final class EntryWindow {
    /** The wait of an entry that needs another one to finish first. */
    public static final long UNTIL_FINISHED = Long.MAX_VALUE;

    private final ServerConfig.Raft settings;
    private final InstantSource clock;
    private int entries;
    private long bytes;
    private long sentMs;

    public EntryWindow(ServerConfig.Raft settings, InstantSource clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Returns how long the next entry must wait: 0, the rest of the interval, or {@link #UNTIL_FINISHED}.
     *
     * @param extraEntries the entries that may be in flight in addition to {@code batches-in-flight}
     * @param intervalNanos the shortest time between those entries
     */
    public long waitNanos(boolean full, int extraEntries, long intervalNanos) {
        int batches = settings.batchesInFlight();
        if (entries == 0 || (full && entries < batches)) {
            return 0;
        }
        if (extraEntries == 0 || entries >= batches + extraEntries || bytes >= (long) batches * settings.batchBytes()) {
            return UNTIL_FINISHED;
        }
        // The clock may have been set back.
        return Math.max(0, intervalNanos - TimeUnit.MILLISECONDS.toNanos(Math.abs(clock.millis() - sentMs)));
    }

    public void sent(long entryBytes) {
        entries++;
        bytes += entryBytes;
        sentMs = clock.millis();
    }

    public void finished(long entryBytes) {
        entries--;
        bytes -= entryBytes;
    }

    public int entries() {
        return entries;
    }
}
