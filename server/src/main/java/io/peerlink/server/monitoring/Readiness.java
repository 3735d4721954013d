package io.peerlink.server.monitoring;

import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RouterStatus;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether this router is ready, as a leader or a follower: it knows a leader and has applied the committed entries. Readiness
 * differs from liveness. A router that waits for a quorum is not ready, but restarting it would not help.
 *
 * <p>A low disk is reported but does not fail readiness. Disks of equal size fill up together, so a load balancer would remove every
 * router, and no recipient could drain the backlog. Thread-safe and non-blocking.
 */
public final class Readiness {
    /** A busy leader appends this many entries in less than a second. */
    private static final long LAG_MAX = 1_000;

    private static final String CAUGHT_UP = "caught_up";
    private static final String CLIENTS = "clients";

    private final String routerId;
    private final Supplier<RouterStatus> status;
    private final LeaderGate gate;
    private final BooleanSupplier reachesMajority;
    private final FreeSpace freeSpace;

    public Readiness(
            String routerId,
            Supplier<RouterStatus> status,
            LeaderGate gate,
            BooleanSupplier reachesMajority,
            FreeSpace freeSpace) {
        this.reachesMajority = reachesMajority;
        this.routerId = routerId;
        this.status = status;
        this.gate = gate;
        this.freeSpace = freeSpace;
    }

    /**
     * The result of one readiness check.
     *
     * @param detail a human-readable explanation
     */
    public record Check(String name, boolean ok, String detail) {}

    /**
     * The results of all checks.
     *
     * @param ready whether all checks except the disk check passed
     * @param serving whether the router is the leader, regardless of readiness
     */
    public record Report(String router, boolean ready, boolean serving, List<Check> checks) {
        public Report {
            checks = List.copyOf(checks);
        }
    }

    /** Runs all checks. */
    public Report check() {
        try {
            RouterStatus now = status.get();
            return report(gate.isLeading(), List.of(leader(now), caughtUp(now), clients()));
        } catch (LogUnavailableException e) {
            return report(false, List.of(new Check("log", false, String.valueOf(e.getMessage()))));
        }
    }

    private Report report(boolean isServing, List<Check> required) {
        List<Check> all = Stream.concat(required.stream(), Stream.of(disk())).toList();
        return new Report(routerId, required.stream().allMatch(Check::ok), isServing, all);
    }

    private Check clients() {
        if (gate.isStopping()) {
            return new Check(CLIENTS, false, "the router is shutting down");
        }
        if (gate.isLeading() && !reachesMajority.getAsBoolean()) {
            // A follower that is receiving a checkpoint keeps the leader in office, but confirms nothing.
            return new Check(CLIENTS, false, "no majority has confirmed that this router leads");
        }
        boolean serving = gate.isServing();
        return new Check(
                CLIENTS,
                serving,
                serving ? "the router serves clients" : "no leader has confirmed that this router is current");
    }

    private Check leader(RouterStatus now) {
        String known = now.leaderId().map(leader -> leader + " is the leader").orElse("no leader is known");
        // A router keeps its clients through an election, so a load balancer must keep the router.
        return new Check("leader", now.hasLeader() || gate.isServing(), known + " in term " + now.term());
    }

    private static Check caughtUp(RouterStatus now) {
        if (now.role() == RouterStatus.Role.STARTING) {
            return new Check(CAUGHT_UP, false, "not a member of the cluster yet");
        }
        if (now.appliedIndex() < 0) {
            // In Ratis, a candidate with committed entries ignores the vote of an empty log, which may be a wiped disk.
            return new Check(
                    CAUGHT_UP,
                    false,
                    "no log entries received yet; this router's vote does not count until it has some");
        }
        if (now.appliedIndex() < now.catchUpIndex()) {
            // Even a few missing entries can require the transfer of a whole checkpoint.
            return new Check(
                    CAUGHT_UP,
                    false,
                    "catching up with the leader: at index " + now.appliedIndex() + " of " + now.knownCommitIndex());
        }
        return new Check(
                CAUGHT_UP,
                now.lag() <= LAG_MAX,
                now.lag() + " committed entries are not applied yet (limit " + LAG_MAX + ")");
    }

    /** Returns true if free space is below the reserve, so that this router refuses new messages. */
    public boolean isDiskLow() {
        return freeSpace.isLow();
    }

    private Check disk() {
        boolean low = isDiskLow();
        return new Check("disk", !low, low ? "free space is below disk-free-min" : "enough free space");
    }
}
