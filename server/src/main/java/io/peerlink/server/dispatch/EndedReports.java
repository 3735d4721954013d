package io.peerlink.server.dispatch;

import io.peerlink.statemachine.StateView.InboxRange;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides which part of an inbox a pump must search for messages that ended after it pushed them.
 *
 * <p>When any message of the peer ends, the pump searches everything that its session holds and has not confirmed, in portions. Nothing is
 * queued, so a stalled session costs no memory. {@link #nextPortion} and {@link #isDue} belong to the pump's run; the rest is thread-safe.
 */
final class EndedReports {
    private static final int PORTION_ENTRIES = 10_000;
    private static final long IDLE = -1;

    /** True at first, because messages may have ended while the session was disconnected. */
    private final AtomicBoolean requested = new AtomicBoolean(true);

    private final AtomicLong confirmed;
    private long searchedUpTo = IDLE;

    EndedReports(long confirmed) {
        this.confirmed = new AtomicLong(confirmed);
    }

    void request() {
        requested.set(true);
    }

    void confirmed(long inboxSequence) {
        confirmed.accumulateAndGet(inboxSequence, Math::max);
    }

    boolean isDue() {
        return searchedUpTo != IDLE || requested.get();
    }

    /** Returns the next range to search, or empty if the session has no unconfirmed entries. Call it only if {@link #isDue}. */
    Optional<InboxRange> nextPortion(long pushedUpTo) {
        if (searchedUpTo == IDLE) {
            requested.set(false);
        }
        long after = Math.max(searchedUpTo, confirmed.get());
        if (after >= pushedUpTo) {
            searchedUpTo = IDLE;
            return Optional.empty();
        }
        long last = after + Math.min(pushedUpTo - after, PORTION_ENTRIES);
        searchedUpTo = last == pushedUpTo ? IDLE : last;
        return Optional.of(new InboxRange(after + 1, last));
    }
}
