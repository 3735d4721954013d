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
    /** In the order in which they came. Guarded by itself. */
    private final Map<Runnable, Waiting> waiting = new LinkedHashMap<>();

    private volatile long term;

    /**
     * Who waits for what.
     *
     * @param lost the address of a leader that is none for it any more; empty: no such
     */
    private record Waiting(long sinceNanos, String lost) {}

    /**
     * @param otherLeader where clients find the leader when it is another router, if known
     * @param nanoTime as {@link System#nanoTime}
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

    /** The term in which this router leads; 0 if it does not. */
    public long term() {
        return term;
    }

    public Optional<String> otherLeaderAddress() {
        return otherLeader.get();
    }

    /** As {@link #otherLeaderAddress}, unless it is the one that a client has lost. */
    Optional<String> otherLeaderThan(String lost) {
        return otherLeader.get().filter(address -> !address.equals(lost));
    }

    /**
     * Runs the task once it is known who leads, other than the lost one: now or later, on another thread. With nobody known after {@value #WAIT_NANOS}
     * ns, or with {@value #WAITING_MAX} tasks waiting, it runs all the same. The task does not block.
     */
    public void whenDecided(String lost, Runnable task) {
        boolean added;
        synchronized (waiting) {
            added = waiting.size() < WAITING_MAX;
            if (added) {
                waiting.put(task, new Waiting(nanoTime.getAsLong(), lost));
            }
        }
        // Looked at once it is in the list, so that a decision in between is not missed.
        if (!added || (isDecided(lost) && forget(task))) {
            task.run();
        }
    }

    /**
     * The task, if it still waits, will not run.
     *
     * @return whether it waited
     */
    public boolean forget(Runnable task) {
        synchronized (waiting) {
            return waiting.remove(task) != null;
        }
    }

    /** Looks whether it is known now who leads, and who has waited too long; to be called at a change and from time to time. */
    public void check() {
        long now = nanoTime.getAsLong();
        boolean serving = isServing();
        Optional<String> other = otherLeader.get();
        release(one -> serving
                || other.filter(address -> !address.equals(one.lost())).isPresent()
                || now - one.sinceNanos() > WAIT_NANOS);
    }

    private boolean isDecided(String lost) {
        return isServing() || otherLeaderThan(lost).isPresent();
    }

    private void release(Predicate<Waiting> over) {
        List<Runnable> released = new ArrayList<>();
        synchronized (waiting) {
            waiting.forEach((task, one) -> {
                if (over.test(one)) {
                    released.add(task);
                }
            });
            released.forEach(waiting::remove);
        }
        released.forEach(Runnable::run);
    }
}
