package io.peerlink.client.queue;

import io.peerlink.text.KeyNormalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The order keys whose handlers run in one worker, and the jobs that wait for them. A handler can outlive its lease, and the routers may
 * then lease its key's next job to the same worker. The worker's lock guards it.
 */
final class OrderKeys {
    private final Set<String> held = new HashSet<>();
    private final List<LeasedJob> waiting = new ArrayList<>();

    boolean isHeld(LeasedJob job) {
        return !held.isEmpty() && keyOf(job).filter(held::contains).isPresent();
    }

    void hold(LeasedJob job) {
        keyOf(job).ifPresent(held::add);
    }

    /** Frees the job's key, and removes and returns the jobs that waited for it, oldest first. */
    List<LeasedJob> release(LeasedJob job) {
        keyOf(job).ifPresent(held::remove);
        return removeWaiting(other -> !isHeld(other));
    }

    void addWaiting(LeasedJob job) {
        waiting.add(job);
    }

    int waiting() {
        return waiting.size();
    }

    List<LeasedJob> removeWaiting(Predicate<LeasedJob> selected) {
        if (waiting.isEmpty()) {
            return List.of();
        }
        List<LeasedJob> removed = waiting.stream().filter(selected).toList();
        waiting.removeAll(removed);
        return removed;
    }

    /** Equivalent spellings are one key. */
    private static Optional<String> keyOf(LeasedJob job) {
        return job.orderKey().map(KeyNormalizer::canonical);
    }
}
