package io.peerlink.server.format;

import io.peerlink.statemachine.Formats;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Tracks the log format in force, and the routers that prevent an upgrade.
 *
 * <p>It also makes a format raise and a membership change mutually exclusive. Otherwise an old router could join while the leader raises
 * the format. Thread-safe.
 */
public final class ClusterFormat {
    private final IntSupplier applied;
    private volatile boolean newest;
    private volatile List<String> pendingRouters = List.of();
    private int changesRunning;
    private long changesEnded;
    private boolean raiseProposed;

    /** @param applied reads the cluster format from this router's state */
    public ClusterFormat(IntSupplier applied) {
        this.applied = applied;
    }

    /** Returns the cluster format in this router's state. It never decreases. */
    public int inForce() {
        if (newest) {
            return Formats.NEWEST;
        }
        int format = applied.getAsInt();
        if (format == Formats.NEWEST) {
            newest = true;
        }
        return format;
    }

    /** Returns true if the cluster has a format in which this version serves clients. */
    public boolean isServable() {
        return inForce() >= Formats.OLDEST_WRITTEN;
    }

    /** Returns the members that were old or did not answer when this leader last polled them. */
    public List<String> pendingRouters() {
        return pendingRouters;
    }

    /** Returns the format that a router must support to join. Call it inside {@link #whileMembersChange}. */
    public synchronized int requiredToJoin() {
        return raiseProposed ? Formats.NEWEST : inForce();
    }

    /** Runs a membership change. No raise is proposed until it completes. */
    public <T> CompletableFuture<T> whileMembersChange(Supplier<CompletableFuture<T>> change) {
        synchronized (this) {
            changesRunning++;
        }
        return CompletableFuture.completedFuture(change)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> changeEnded());
    }

    private synchronized void changeEnded() {
        changesRunning--;
        changesEnded++;
    }

    /** Identifies the membership that a poll starts from. */
    synchronized long membershipVersion() {
        return changesEnded;
    }

    /** Records the result of a poll, and returns whether the leader may propose the raise. */
    synchronized boolean polled(long membershipVersion, List<String> pending) {
        pendingRouters = List.copyOf(pending);
        boolean mayRaise = pending.isEmpty() && changesRunning == 0 && changesEnded == membershipVersion;
        raiseProposed |= mayRaise;
        return mayRaise;
    }
}
