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

    private final Supplier<CompletableFuture<Void>> barrier;
    private final LongSupplier nanoTime;
    private final long limitNanos;
    private final Runnable onCurrent;
    private boolean proven;
    private boolean probing;
    private long probedNanos;
    /** The start of the first probe since the last success. A pause of this process between two probes thus does not count. */
    private OptionalLong waitingSince = OptionalLong.empty();

    Freshness(
            Supplier<CompletableFuture<Void>> barrier, LongSupplier nanoTime, Duration staleAfter, Runnable onCurrent) {
        this.barrier = barrier;
        this.nanoTime = nanoTime;
        this.limitNanos = staleAfter.toNanos() - PERIOD_NANOS;
        this.onCurrent = onCurrent;
    }

    /** Returns true if a recent barrier succeeded. After the start, a replica is neither current nor stale. */
    public synchronized boolean isCurrent() {
        return proven && !isStale();
    }

    /** Returns true if barriers have failed or been slow for longer than an election takes. */
    public synchronized boolean isStale() {
        return waitingSince.isPresent() && nanoTime.getAsLong() - waitingSince.getAsLong() >= limitNanos;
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
        if (passed && nanoTime.getAsLong() - probedNanos < limitNanos) {
            proven = true;
            waitingSince = OptionalLong.empty();
        }
        return !before && isCurrent();
    }
}
