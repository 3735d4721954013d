package io.peerlink.client.outbox;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds read marks until the acks of their messages have been sent. A held mark does not occupy the send window: the handler that created
 * it may be waiting for window space, and the ack is sent only after the handler returns. Guarded and bounded by the outbox.
 */
final class HeldMarks {
    private final ArrayDeque<Held> marks = new ArrayDeque<>();
    /** Starts at -1, so that even a mark for sequence 0 waits until the session has checked for pending acks. */
    private long confirmedInbox = -1;

    private record Held(PendingRequest request, long afterInboxSequence) {}

    int size() {
        return marks.size();
    }

    /** Returns true if no request with this number or a lower one is held. */
    boolean hasNoneUpTo(long number) {
        return marks.stream().noneMatch(mark -> mark.request().number() <= number);
    }

    /** Holds a request until {@code inboxSequence} is confirmed. Returns false if it is already confirmed. */
    boolean hold(PendingRequest request, long inboxSequence) {
        return inboxSequence > confirmedInbox && marks.add(new Held(request, inboxSequence));
    }

    void releaseUpTo(long inboxSequence, Consumer<PendingRequest> to) {
        confirmedInbox = Math.max(confirmedInbox, inboxSequence);
        marks.removeIf(mark -> {
            boolean released = mark.afterInboxSequence() <= confirmedInbox;
            if (released) {
                to.accept(mark.request());
            }
            return released;
        });
    }

    void forgetConfirmations() {
        confirmedInbox = -1;
    }

    void moveOverdue(long nowNanos, List<PendingRequest> to) {
        marks.removeIf(mark -> nowNanos - mark.request().deadlineNanos() >= 0 && to.add(mark.request()));
    }

    void moveAll(List<PendingRequest> to) {
        marks.forEach(mark -> to.add(mark.request()));
        marks.clear();
    }
}
