package io.peerlink.client.session;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The pending drain calls. Each waits only for the work that was submitted before it. Session thread only. */
final class Drains {
    private final List<Drain> open = new ArrayList<>();

    /**
     * One drain call.
     *
     * @param done completes when the drain has finished
     * @param lastRequest the last request that must have an outcome
     * @param handled the inbox sequence up to which acks must have been sent
     */
    record Drain(CompletableFuture<Void> done, long lastRequest, long handled) {}

    void add(Drain drain) {
        open.add(drain);
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** Completes the drains that match the predicate. */
    void completeIf(Predicate<Drain> over) {
        if (open.isEmpty()) {
            // Fast path: this method runs for every frame, and there is usually no drain.
            return;
        }
        List<Drain> completed = open.stream().filter(over).toList();
        open.removeAll(completed);
        completed.forEach(drain -> drain.done().complete(null));
    }

    void fail(Throwable error) {
        open.forEach(drain -> drain.done().completeExceptionally(error));
        open.clear();
    }
}
