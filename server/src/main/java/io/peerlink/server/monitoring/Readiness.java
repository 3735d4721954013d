package io.peerlink.server.monitoring;

import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.RouterStatus;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Whether this router is fit to play its part, be it the leader's or a follower's: it knows a leader and has applied what is
 * committed. Not whether it lives: a router that waits for a majority is not ready, and killing it would not help.
 *
 * <p>A low disk is reported but does not fail readiness. Equal disks fill together, so a load balancer would remove every router, and
 * no recipient could drain the backlog. Any thread; does not block.
 */
public final class Readiness {
    /** Less than a second's entries of a busy leader. */
    private static final long LAG_MAX = 1_000;

    private static final String CAUGHT_UP = "caught_up";

    private final String routerId;
    private final Supplier<RouterStatus> status;
    private final BooleanSupplier serving;
    private final FreeSpace freeSpace;

    /**
     * Looks at these when it is asked.
     *
     * @param serving whether this router leads and may serve
     */
    public Readiness(String routerId, Supplier<RouterStatus> status, BooleanSupplier serving, FreeSpace freeSpace) {
        this.routerId = routerId;
        this.status = status;
        this.serving = serving;
        this.freeSpace = freeSpace;
    }

    /**
     * One thing that a router needs to be ready.
     *
     * @param detail for people
     */
    public record Check(String name, boolean ok, String detail) {}

    /**
     * What was found.
     *
     * @param ready whether all checks except the disk are ok
     * @param serving whether it leads and takes sessions; also if it is not ready
     */
    public record Report(String router, boolean ready, boolean serving, List<Check> checks) {
        /** Copies the list. */
        public Report {
            checks = List.copyOf(checks);
        }
    }

    /** Looks now. */
    public Report look() {
        try {
            RouterStatus now = status.get();
            return report(serving.getAsBoolean(), List.of(leader(now), caughtUp(now)));
        } catch (LogUnavailableException e) {
            return report(false, List.of(new Check("log", false, String.valueOf(e.getMessage()))));
        }
    }

    private Report report(boolean isServing, List<Check> required) {
        List<Check> all = Stream.concat(required.stream(), Stream.of(disk())).toList();
        return new Report(routerId, required.stream().allMatch(Check::ok), isServing, all);
    }

    private static Check leader(RouterStatus now) {
        String known = now.leaderId().map(leader -> leader + " is the leader").orElse("no leader is known");
        return new Check("leader", now.isLed(), known + " in term " + now.term());
    }

    private static Check caughtUp(RouterStatus now) {
        if (now.role() == RouterStatus.Role.STARTING) {
            return new Check(CAUGHT_UP, false, "not a member of the cluster yet");
        }
        if (now.appliedIndex() < 0) {
            // Ratis: a candidate with commits does not count the vote of an empty log, which may be a wiped one.
            return new Check(
                    CAUGHT_UP,
                    false,
                    "no log entries received yet; this router's vote does not count until it has some");
        }
        return new Check(
                CAUGHT_UP,
                now.lag() <= LAG_MAX,
                now.lag() + " committed entries are not applied yet (limit " + LAG_MAX + ")");
    }

    /** Whether free space is below the floor, so that this router refuses new messages while it leads. */
    public boolean isDiskLow() {
        return freeSpace.isLow();
    }

    private Check disk() {
        boolean low = isDiskLow();
        return new Check("disk", !low, low ? "free space is below disk-free-min" : "enough free space");
    }
}
