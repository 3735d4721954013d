package io.peerlink.server.edge.session;

import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides whether this router serves clients. Only a leader that has applied all entries of earlier terms does.
 *
 * <p>While there is no leader, authenticated clients wait here. They are attached or redirected as soon as the election
 * is decided, so they do not have to poll. Thread-safe.
 */
public final class LeaderGate {
    private static final int WAITING_MAX = 10_000;
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Supplier<Optional<String>> otherLeader;
    private final LongSupplier nanoTime;
    /** In arrival order. Guarded by itself. */
    private final Map<Runnable, Waiting> waiting = new LinkedHashMap<>();

    private volatile long term;

    /**
     * A waiting client.
     *
     * @param lost the address of the leader that the client lost; empty if there is none
     */
    private record Waiting(long sinceNanos, String lost) {}

    /**
     * @param otherLeader supplies the leader's client address, if another router is known to lead
     * @param nanoTime like {@link System#nanoTime}
     */
    public LeaderGate(Supplier<Optional<String>> otherLeader, LongSupplier nanoTime) {
        this.otherLeader = otherLeader;
        this.nanoTime = nanoTime;
    }

    public void gained(long newTerm) {
        term = newTerm;
        release(any -> true);
    }

    public void lost() {
        term = 0;
    }

    public boolean isServing() {
        return term > 0;
    }

    /** Throws {@code NOT_LEADER}, with the leader's address if it is known, unless this router serves clients. */
    public void requireServing() {
        if (!isServing()) {
            throw new RouterException(ErrorMapper.notLeader(otherLeaderAddress()));
        }
    }

    /** Returns the term in which this router leads; 0 if it does not. */
    public long term() {
        return term;
    }

    public Optional<String> otherLeaderAddress() {
        return otherLeader.get();
    }

    /** Like {@link #otherLeaderAddress}, but returns empty if that is the leader that the client lost. */
    Optional<String> otherLeaderThan(String lost) {
        return otherLeader.get().filter(address -> !address.equals(lost));
    }

    /**
     * Runs the task once a leader other than {@code lost} is known, either immediately or later on another thread. The task also runs if no
     * leader is known after {@value #WAIT_NANOS} ns, or if {@value #WAITING_MAX} tasks are already waiting. It must not block.
     */
    public void whenDecided(String lost, Runnable task) {
        boolean added;
        synchronized (waiting) {
            added = waiting.size() < WAITING_MAX;
            if (added) {
                waiting.put(task, new Waiting(nanoTime.getAsLong(), lost));
            }
        }
        // Check after adding the task, so that a concurrent leader change is not missed.
        if (!added || (isDecided(lost) && forget(task))) {
            task.run();
        }
    }

    /** Cancels a waiting task. Returns true if it was still waiting. */
    public boolean forget(Runnable task) {
        synchronized (waiting) {
            return waiting.remove(task) != null;
        }
    }

    /** Runs the tasks for which a leader is now known or whose wait has timed out. Call it on leader changes and periodically. */
    public void check() {
        long now = nanoTime.getAsLong();
        boolean serving = isServing();
        Optional<String> other = otherLeader.get();
        release(waiter -> serving
                || other.filter(address -> !address.equals(waiter.lost())).isPresent()
                || now - waiter.sinceNanos() > WAIT_NANOS);
    }

    private boolean isDecided(String lost) {
        return isServing() || otherLeaderThan(lost).isPresent();
    }

    private void release(Predicate<Waiting> isDue) {
        List<Runnable> released = new ArrayList<>();
        synchronized (waiting) {
            waiting.forEach((task, waiter) -> {
                if (isDue.test(waiter)) {
                    released.add(task);
                }
            });
            released.forEach(waiting::remove);
        }
        released.forEach(Runnable::run);
    }
}
