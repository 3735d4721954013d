package io.peerlink.server.replica;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Decides whether the local replica is current, by taking a read barrier twice per second. Thread-safe. */
public final class Freshness {
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Clients that leave a busy replica add their attaches to every router's load, so it gets this many times the limit. */
    private static final int BUSY_FACTOR = 5;

    private final Supplier<CompletableFuture<Void>> barrier;
    private final LongSupplier unansweredNanos;
    private final LongSupplier nanoTime;
    private final long limitNanos;
    private final Runnable onCurrent;
    private volatile long appliedNanos;
    private boolean stale;
    private boolean proven;
    private boolean probing;
    private long probedNanos;
    /** The start of the first probe since the last success. A pause of this process between two probes thus does not count. */
    private OptionalLong waitingSince = OptionalLong.empty();

    /** @param unansweredNanos for how long the leader has left a barrier unanswered */
    Freshness(
            Supplier<CompletableFuture<Void>> barrier,
            LongSupplier unansweredNanos,
            LongSupplier nanoTime,
            Duration staleAfter,
            Runnable onCurrent) {
        this.barrier = barrier;
        this.nanoTime = nanoTime;
        this.limitNanos = staleAfter.toNanos() - PERIOD_NANOS;
        this.onCurrent = onCurrent;
        this.unansweredNanos = unansweredNanos;
        this.appliedNanos = nanoTime.getAsLong() - limitNanos;
    }

    /** Returns true if a recent barrier succeeded. After the start, a replica is neither current nor stale. */
    public synchronized boolean isCurrent() {
        return proven && !isStale();
    }

    /** Returns true if barriers have failed or been slow for longer than an election takes. */
    public synchronized boolean isStale() {
        long now = nanoTime.getAsLong();
        long waited = now - waitingSince.orElse(now);
        stale |= waited >= limitNanos && !(isBusy(now) && waited < BUSY_FACTOR * limitNanos);
        return stale;
    }

    /** Returns true if the leader answers and entries are being applied, so that only their backlog delays the barrier. */
    private boolean isBusy(long now) {
        return proven && now - appliedNanos < limitNanos && unansweredNanos.getAsLong() < limitNanos - PERIOD_NANOS;
    }

    void applied() {
        appliedNanos = nanoTime.getAsLong();
    }

    synchronized void forget() {
        proven = false;
    }

    /** Starts a probe if one is due. */
    void check() {
        if (beginProbe()) {
            barrier.get().whenComplete((passed, failure) -> {
                if (endProbe(failure == null)) {
                    onCurrent.run();
                }
            });
        }
    }

    private synchronized boolean beginProbe() {
        long now = nanoTime.getAsLong();
        if (probing || (isCurrent() && now - probedNanos < PERIOD_NANOS)) {
            return false;
        }
        probing = true;
        probedNanos = now;
        waitingSince = OptionalLong.of(waitingSince.orElse(now));
        return true;
    }

    /** Returns true if the replica has become current. */
    private synchronized boolean endProbe(boolean passed) {
        boolean before = isCurrent();
        probing = false;
        if (passed && (before || nanoTime.getAsLong() - probedNanos < limitNanos)) {
            stale = false;
            proven = true;
            waitingSince = OptionalLong.empty();
        }
        return !before && isCurrent();
    }
}
