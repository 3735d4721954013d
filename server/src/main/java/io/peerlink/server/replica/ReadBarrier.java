package io.peerlink.server.replica;

import io.peerlink.server.raft.NetworkDelay;
import io.peerlink.server.raft.NetworkDelayEstimator;
import io.peerlink.server.raft.NotLeaderException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Waits until the local replica has everything that was committed before a call (Ongaro, Consensus: Bridging Theory and Practice, section
 * 6.4). Callers share the next request for the leader's commit index and never one in flight, because the leader may have answered that
 * before they called. Nearby routers have one request in flight at a time, and distant routers pipeline them ({@link NetworkDelay}).
 * Thread-safe.
 */
final class ReadBarrier {
    private final Supplier<CompletableFuture<Long>> commitIndex;
    private final LongFunction<CompletableFuture<Void>> whenApplied;
    private final Scheduler scheduler;
    private final LongSupplier nanoTime;
    /** The rounds that may still time out, oldest first. */
    private final ArrayDeque<Round> open = new ArrayDeque<>();
    /** The rounds that await an answer, oldest first, each with the number of its first request. Any later request answers it too. */
    private final Map<Round, Long> asked = new LinkedHashMap<>();

    private final NetworkDelayEstimator delay = new NetworkDelayEstimator();

    private @Nullable Round next;
    private long requests;
    /** The requests before this one were replaced, and their answers are ignored. */
    private long firstValidRequest;

    private long askedNanos;
    /** True while a request is scheduled for the end of the pipelining interval. */
    private boolean pacing;

    private boolean failed;
    /** The time of the first request since the last answer. */
    private OptionalLong silentSince = OptionalLong.empty();

    private record Round(long sinceNanos, CompletableFuture<Void> passed) {}

    /** @param commitIndex asks the leader, without blocking or throwing */
    ReadBarrier(
            Supplier<CompletableFuture<Long>> commitIndex,
            LongFunction<CompletableFuture<Void>> whenApplied,
            Scheduler scheduler,
            LongSupplier nanoTime) {
        this.commitIndex = commitIndex;
        this.whenApplied = whenApplied;
        this.scheduler = scheduler;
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

    /** Replaces the requests in flight, because the leader or the link to it has changed. */
    void retry() {
        ask(true);
    }

    NetworkDelay networkDelay() {
        return delay.estimate();
    }

    private void ask(boolean again) {
        long request;
        long now;
        synchronized (this) {
            now = nanoTime.getAsLong();
            if (again && !asked.isEmpty()) {
                firstValidRequest = requests + 1;
            } else if (!isNextDue(now)) {
                return;
            }
            request = ++requests;
            if (next != null) {
                asked.put(next, request);
                next = null;
            }
            failed = false;
            askedNanos = now;
            silentSince = OptionalLong.of(silentSince.orElse(now));
        }
        commitIndex.get().whenComplete((index, failure) -> answered(request, now, index));
    }

    /** Returns true if the next round may be asked now. If it must only wait for the pipelining interval, schedules it. */
    private boolean isNextDue(long now) {
        NetworkDelay network = delay.estimate();
        if (next == null || asked.size() > network.window()) {
            return false;
        }
        long wait = asked.isEmpty() ? 0 : askedNanos + network.intervalNanos() - now;
        if (wait > 0 && !pacing) {
            pacing = true;
            scheduler.afterNanos(wait, this::endInterval);
        }
        return wait <= 0;
    }

    private void endInterval() {
        synchronized (this) {
            pacing = false;
        }
        ask(false);
    }

    private void answered(long request, long sentNanos, @Nullable Long index) {
        List<Round> rounds;
        synchronized (this) {
            if (request < firstValidRequest) {
                return;
            }
            rounds = asked.entrySet().stream()
                    .filter(round -> round.getValue() <= request)
                    .map(Map.Entry::getKey)
                    .toList();
            if (rounds.isEmpty()) {
                return;
            }
            if (index == null) {
                failed |= request == requests;
                return;
            }
            delay.add(sentNanos, nanoTime.getAsLong());
            rounds.forEach(asked::remove);
            silentSince = asked.isEmpty() ? OptionalLong.empty() : OptionalLong.of(nanoTime.getAsLong());
            if (next != null) {
                scheduler.after(0, () -> ask(false));
            }
        }
        CompletableFuture<Void> applied = whenApplied.apply(index);
        applied.thenRun(() -> rounds.forEach(round -> round.passed().complete(null)));
        rounds.getLast().passed().exceptionally(timeout -> {
            applied.cancel(false);
            return null;
        });
    }

    /** Returns for how long no leader has answered, or 0 if nothing was asked. */
    synchronized long unansweredNanos() {
        return asked.isEmpty()
                ? 0
                : nanoTime.getAsLong() - asked.keySet().iterator().next().sinceNanos();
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
