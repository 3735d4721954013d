package io.peerlink.server.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/** The futures that wait until an entry is applied. Thread-safe. */
public final class AppliedWaiters {
    private record Waiter(long index, CompletableFuture<Void> applied) {}

    private final PriorityQueue<Waiter> waiters = new PriorityQueue<>(Comparator.comparingLong(Waiter::index));
    private long appliedIndex = -1;

    /** See {@link LocalReplica#whenApplied}. */
    public synchronized CompletableFuture<Void> await(long index) {
        if (index <= appliedIndex) {
            return CompletableFuture.completedFuture(null);
        }
        while (!waiters.isEmpty() && waiters.element().applied().isDone()) {
            waiters.remove();
        }
        Waiter waiter = new Waiter(index, new CompletableFuture<>());
        waiters.add(waiter);
        return waiter.applied();
    }

    public void advance(long index) {
        List<Waiter> due = new ArrayList<>();
        synchronized (this) {
            appliedIndex = index;
            while (!waiters.isEmpty() && waiters.element().index() <= index) {
                due.add(waiters.remove());
            }
        }
        due.forEach(waiter -> waiter.applied().complete(null));
    }
}
