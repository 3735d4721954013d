package io.peerlink.server.replica;

import io.peerlink.server.raft.NotLeaderException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the local replica has everything that was committed before a call (Ongaro, Consensus: Bridging Theory and Practice, section
 * 6.4). One request for the leader's commit index is in flight at a time. Callers share the next request and never that one, because the
 * leader may have answered it before they called. Thread-safe.
 */
final class ReadBarrier {
    private final Supplier<CompletableFuture<Long>> commitIndex;
    private final LongFunction<CompletableFuture<Void>> whenApplied;
    private final Executor executor;
    private final LongSupplier nanoTime;
    /** The rounds that may still time out, oldest first. */
    private final ArrayDeque<Round> open = new ArrayDeque<>();
    /** The rounds that the latest request is for. There are several after a retry. */
    private final List<Round> asked = new ArrayList<>();

    private @Nullable Round next;
    private long requests;
    private boolean failed;
    /** The time of the first request since the last answer. */
    private OptionalLong silentSince = OptionalLong.empty();

    private record Round(long sinceNanos, CompletableFuture<Void> passed) {}

    /** @param commitIndex asks the leader, without blocking or throwing */
    ReadBarrier(
            Supplier<CompletableFuture<Long>> commitIndex,
            LongFunction<CompletableFuture<Void>> whenApplied,
            Executor executor,
            LongSupplier nanoTime) {
        this.commitIndex = commitIndex;
        this.whenApplied = whenApplied;
        this.executor = executor;
        this.nanoTime = nanoTime;
    }

    CompletableFuture<Void> await() {
        Round round = join();
        ask(false);
        return round.passed().copy();
    }

    private synchronized Round join() {
        if (next == null) {
            next = new Round(nanoTime.getAsLong(), new CompletableFuture<>());
            open.add(next);
        }
        return next;
    }

    /** Replaces the request in flight, because the leader or the link to it has changed. */
    void retry() {
        ask(true);
    }

    private void ask(boolean again) {
        long request;
        synchronized (this) {
            if (asked.isEmpty() ? next == null : !again) {
                return;
            }
            if (next != null) {
                asked.add(next);
                next = null;
            }
            failed = false;
            request = ++requests;
            silentSince = OptionalLong.of(silentSince.orElseGet(nanoTime));
        }
        commitIndex.get().whenComplete((index, failure) -> answered(request, index));
    }

    private void answered(long request, @Nullable Long index) {
        List<Round> rounds;
        synchronized (this) {
            if (request != requests || asked.isEmpty()) {
                return;
            }
            if (index == null) {
                failed = true;
                return;
            }
            silentSince = OptionalLong.empty();
            rounds = List.copyOf(asked);
            asked.clear();
            if (next != null) {
                executor.execute(() -> ask(false));
            }
        }
        CompletableFuture<Void> applied = whenApplied.apply(index);
        applied.thenRun(() -> rounds.forEach(round -> round.passed().complete(null)));
        rounds.get(rounds.size() - 1).passed().exceptionally(timeout -> {
            applied.cancel(false);
            return null;
        });
    }

    /** Returns for how long no leader has answered, or 0 if nothing was asked. */
    synchronized long unansweredNanos() {
        return asked.isEmpty() ? 0 : nanoTime.getAsLong() - asked.get(0).sinceNanos();
    }

    /** Like {@link #unansweredNanos}, but keeps counting when callers time out. */
    synchronized long silentNanos() {
        return silentSince.isPresent() ? nanoTime.getAsLong() - silentSince.getAsLong() : 0;
    }

    /** Fails the callers that have waited this long, and repeats a request that failed. Call it periodically. */
    void check(long limitNanos) {
        List<Round> ended = new ArrayList<>();
        boolean again;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            while (!open.isEmpty()
                    && (open.element().passed().isDone() || now - open.element().sinceNanos() >= limitNanos)) {
                Round round = open.remove();
                asked.remove(round);
                next = round.equals(next) ? null : next;
                ended.add(round);
            }
            again = failed;
        }
        ended.stream()
                .filter(round -> !round.passed().isDone())
                .forEach(round -> round.passed().completeExceptionally(new NotLeaderException(Optional.empty())));
        ask(again);
    }
}
