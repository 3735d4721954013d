package io.peerlink.client.outbox;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Mark-reads that wait until the confirmation of their message went out. Until then they take no place in the window: the handler
 * that marked may wait for room there, and only its return confirms. Not thread-safe: guarded by the outbox, which bounds them.
 */
final class HeldMarks {
    private final ArrayDeque<Held> marks = new ArrayDeque<>();
    private long confirmedInbox = -1; // Until it was seen whether there is anything to confirm.

    private record Held(PendingRequest request, long afterInboxSequence) {}

    int size() {
        return marks.size();
    }

    /** Whether it holds no request up to the one with this number. */
    boolean isFreeUpTo(long number) {
        return marks.stream().noneMatch(mark -> mark.request().number() <= number);
    }

    /** Holds a request until everything up to {@code inboxSequence} is confirmed; false if it is. */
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
