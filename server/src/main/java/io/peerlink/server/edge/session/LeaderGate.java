package io.peerlink.server.edge.session;

import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tracks whether this router leads, and whether it serves clients. A leader that has applied all entries of earlier terms does both. A
 * follower serves while its replica is current.
 *
 * <p>Clients that the router cannot serve yet wait here briefly, so they do not have to poll. Thread-safe.
 */
public final class LeaderGate {
    private static final int WAITING_MAX = 10_000;
    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Supplier<Optional<String>> otherLeader;
    private final LongSupplier nanoTime;
    /** In arrival order. Guarded by itself. */
    private final Map<Runnable, Waiting> waiting = new LinkedHashMap<>();

    private volatile long term;
    private volatile boolean current;
    private volatile Optional<String> leaderId = Optional.empty();
    private volatile boolean stopping;

    private record Waiting(long sinceNanos, BooleanSupplier isDue) {}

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
        check();
    }

    public void lost() {
        term = 0;
    }

    /**
     * Reports the replica's state. {@link #check} must follow.
     *
     * @param leader the leader's id; empty if it is unknown or in doubt
     */
    public void setReplica(boolean isCurrent, Optional<String> leader) {
        leaderId = leader;
        current = isCurrent;
    }

    /** Refuses new sessions from now on. The router keeps serving calls and its attached sessions. */
    public void stop() {
        stopping = true;
    }

    public boolean isStopping() {
        return stopping;
    }

    public boolean isLeading() {
        return term > 0;
    }

    public boolean isServing() {
        return current || isLeading();
    }

    /** Throws {@code NOT_LEADER}, with the leader's address if it is known, unless this router leads. */
    public void requireLeading() {
        require(isLeading());
    }

    /** Like {@link #requireLeading}, but a current follower passes too. */
    public void requireServing() {
        require(isServing());
    }

    private void require(boolean condition) {
        if (!condition) {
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

    /** Returns the id of the leader that would log an attach on this router now. */
    Optional<String> leaderForAttach(String self) {
        return isLeading() ? Optional.of(self) : leaderId.filter(_ -> current);
    }

    /**
     * Runs the task once a leader is known, either immediately or later on another thread. The task also runs
     * after {@value #WAIT_NANOS} ns, or if {@value #WAITING_MAX} tasks are already waiting. It must not block.
     */
    public void whenDecided(Runnable task) {
        when(() -> isLeading() || otherLeader.get().isPresent(), task);
    }

    /** Like {@link #whenDecided}, but waits until this router serves or stops. */
    void whenServingOrStopping(Runnable task) {
        when(() -> isServing() || stopping, task);
    }

    private void when(BooleanSupplier isDue, Runnable task) {
        boolean added;
        synchronized (waiting) {
            added = waiting.size() < WAITING_MAX;
            if (added) {
                waiting.put(task, new Waiting(nanoTime.getAsLong(), isDue));
            }
        }
        // Check after adding the task, so that a concurrent change is not missed.
        if (!added || (isDue.getAsBoolean() && forget(task))) {
            task.run();
        }
    }

    /** Cancels a waiting task. Returns true if it was still waiting. */
    public boolean forget(Runnable task) {
        synchronized (waiting) {
            return waiting.remove(task) != null;
        }
    }

    /** Runs the tasks that are due or have timed out. Call it after changes and periodically, on a thread that may read the state. */
    public void check() {
        Map<Runnable, Waiting> all;
        synchronized (waiting) {
            all = new LinkedHashMap<>(waiting);
        }
        long now = nanoTime.getAsLong();
        all.forEach((task, waiter) -> {
            if ((now - waiter.sinceNanos() > WAIT_NANOS || waiter.isDue().getAsBoolean()) && forget(task)) {
                task.run();
            }
        });
    }
}
