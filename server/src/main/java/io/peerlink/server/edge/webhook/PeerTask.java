package io.peerlink.server.edge.webhook;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** One peer's inbox that a webhook must examine. Only for the webhook thread. */
final class PeerTask {
    private static final Duration BACKOFF_FIRST = Duration.ofSeconds(1);
    private static final Duration BACKOFF_MAX = Duration.ofMinutes(10);
    private static final Duration RETRY_AFTER_MAX = Duration.ofHours(1);

    private final String peer;

    /** How often the current post has had each status. */
    private final Map<Integer, Integer> statuses = new HashMap<>();

    private String postId = "";
    private long dueMs;
    private int failures;
    private long postedSequence;
    private long postedPart;

    PeerTask(String peer, long dueMs) {
        this.peer = peer;
        this.dueMs = dueMs;
    }

    String peer() {
        return peer;
    }

    long dueMs() {
        return dueMs;
    }

    /** Returns the failed attempts since the last success. */
    int failures() {
        return failures;
    }

    /** Call it only while the task is in no queue. */
    void dueAt(long timeMs) {
        dueMs = timeMs;
    }

    /**
     * Counts a result, and returns how often this post has had that status. The previous post may have ended without a success, for example
     * by a cancellation, and its attempts must not count for this one.
     */
    int count(String id, int status) {
        if (!id.equals(postId)) {
            postId = id;
            statuses.clear();
        }
        return statuses.merge(status, 1, Integer::sum);
    }

    /** Returns the attempts of the post that was last counted. */
    int attempts() {
        return statuses.values().stream().mapToInt(Integer::intValue).sum();
    }

    void succeeded() {
        failures = 0;
    }

    /** Counts a failure, and returns the delay before the next attempt. It doubles each time, and is up to a fifth shorter at random. */
    long failed(Duration retryAfter) {
        long backoffMs = Math.min(BACKOFF_FIRST.toMillis() << Math.min(failures++, 20), BACKOFF_MAX.toMillis());
        return Math.max(
                backoffMs - ThreadLocalRandom.current().nextLong(backoffMs / 5),
                Math.min(retryAfter.toMillis(), RETRY_AFTER_MAX.toMillis()));
    }

    /** Records that the endpoint has handled an inbox entry's items up to this one. */
    void posted(long sequence, long part) {
        postedSequence = sequence;
        postedPart = part;
    }

    boolean hasPosted(long sequence, long part) {
        return sequence == postedSequence && part <= postedPart;
    }
}
