package io.peerlink.server.submit;

import io.peerlink.server.submit.FairQueue.Pending;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The confirmations that wait to share the entry of the next urgent command, as TCP's delayed acknowledgements share a segment (RFC 1122).
 * They leave together and in order, at the latest when the first of their waits ends.
 *
 * <p>Not thread-safe: guarded by the batcher's lock.
 */
final class HeldConfirmations {
    /** This many are worth an entry of their own. */
    static final int COUNT_MAX = 128;

    private final List<Pending> held = new ArrayList<>();
    private long sinceMs;
    private long dueMs;

    boolean isEmpty() {
        return held.isEmpty();
    }

    boolean isFull() {
        return held.size() >= COUNT_MAX;
    }

    boolean hasSource(String source) {
        return held.stream().anyMatch(pending -> pending.source().equals(source));
    }

    /** Holds a confirmation, and returns true if its wait is the first to end. */
    boolean add(Pending confirmation, long waitMs, long nowMs) {
        boolean isFirstDue = held.isEmpty() || nowMs + waitMs < dueMs;
        if (isFirstDue) {
            sinceMs = nowMs;
            dueMs = nowMs + waitMs;
        }
        held.add(confirmation);
        return isFirstDue;
    }

    /** Returns the rest of the wait. A clock that was set back ends the wait. */
    long waitNanos(long nowMs) {
        return nowMs < sinceMs ? 0 : TimeUnit.MILLISECONDS.toNanos(Math.max(0, dueMs - nowMs));
    }

    void moveTo(FairQueue queue) {
        held.forEach(queue::add);
        held.clear();
    }
}
