package io.peerlink.server.raft.storage;

import io.peerlink.server.config.ServerConfig;
import java.util.List;

/**
 * Decides which segments of the Raft log a router purges.
 *
 * @param keepEntries retained for followers that are down
 * @param keepBytes cap on {@code keepEntries}
 * @param catchUpEntries cap on the log while the leader retains it for a follower that is catching up
 * @param catchUpBytes the same in bytes
 */
public record LogRetention(long keepEntries, long keepBytes, long catchUpEntries, long catchUpBytes) {
    /** Less space than this is not worth reclaiming. */
    public static final long RECLAIM_BYTES_MIN = 4 << 20;

    /** Ratis indexes every retained entry on the heap, so the heap limits their number. */
    private static final long HEAP_BYTES_PER_ENTRY = 1_024;

    public static LogRetention of(ServerConfig.Raft config) {
        return new LogRetention(
                config.keepEntries(),
                config.keepBytes(),
                Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_ENTRY,
                config.catchUpBytes());
    }

    /** A closed segment file with the index of its last entry. */
    public record Segment(long last, long bytes) {}

    /**
     * The log indexes that decide a purge.
     *
     * @param last the index of the last entry
     * @param checkpoint the index of the newest checkpoint; this entry and all later ones are always kept
     * @param needed the first entry that a follower needs to catch up; {@link Long#MAX_VALUE} if none is catching up
     * @param reclaimable entries below this index may be purged regardless of {@code keepEntries}; 0 if there are none
     */
    public record Indexes(long last, long checkpoint, long needed, long reclaimable) {}

    /**
     * Returns the index of the last entry to purge, or -1.
     *
     * @param segments oldest first
     */
    public long purgeIndex(List<Segment> segments, Indexes indexes) {
        long bytes = segments.stream().mapToLong(Segment::bytes).sum();
        long purge = -1;
        for (Segment oldest : segments) {
            boolean surplus = oldest.last() <= indexes.last() - keepEntries
                    || bytes > keepBytes
                    || (oldest.last() < indexes.reclaimable() && bytes > RECLAIM_BYTES_MIN);
            if (!surplus || oldest.last() >= indexes.checkpoint() || isRetained(oldest, segments, indexes)) {
                break;
            }
            purge = oldest.last();
            bytes -= oldest.bytes();
        }
        return purge;
    }

    /**
     * Returns true if a follower needs the segment. If the follower lags by more than the limits, no segment is retained, because it cannot
     * catch up from a partial log.
     */
    private boolean isRetained(Segment segment, List<Segment> segments, Indexes indexes) {
        return segment.last() >= indexes.needed()
                && indexes.last() - indexes.needed() <= catchUpEntries
                && bytesFrom(segments, indexes.needed()) <= catchUpBytes;
    }

    /** Returns the size of the segments that hold this entry or later ones. */
    public static long bytesFrom(List<Segment> segments, long index) {
        return segments.stream()
                .filter(segment -> segment.last() >= index)
                .mapToLong(Segment::bytes)
                .sum();
    }
}
