package io.peerlink.statemachine;

import java.time.Duration;

/**
 * The configured times for which messages are kept once they are final.
 *
 * @param historyMs for direct conversations, and the default for groups
 * @param jobsMs the default for queues
 * @param maxMs caps the own retention of a group or queue
 * @param repliesMs for replies to jobs between two peers that are not users, until they exchange any other message; at most {@code
 *     historyMs}
 */
public record MessageRetention(long historyMs, long jobsMs, long maxMs, long repliesMs) {
    /** Ten times the longest period of the pass over all conversations. Part of the log format. */
    private static final long SHORT_MS = Duration.ofHours(10).toMillis();

    /** Keeps replies to jobs like other direct messages. */
    public MessageRetention(long historyMs, long jobsMs, long maxMs) {
        this(historyMs, jobsMs, maxMs, historyMs);
    }

    /** Returns true if this retention needs the frequent pass of {@link TrimView#shortHistory}. */
    public static boolean isShort(long retentionMs) {
        return retentionMs > 0 && retentionMs < SHORT_MS;
    }

    /** @param ownMs 0 for the default */
    public long ofGroup(long ownMs) {
        return ownMs == 0 ? historyMs : Math.min(ownMs, maxMs);
    }

    /** @param ownMs 0 for the default */
    public long ofQueue(long ownMs) {
        return ownMs == 0 ? jobsMs : Math.min(ownMs, maxMs);
    }
}
