package io.peerlink.cli.bench.online;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The results of a run.
 *
 * @param routerVersion the release that the routers report
 * @param leader the id of the leader at the end of the load phase
 * @param termsBeforeFault how far the Raft term rose until then
 * @param offline users without a session on a serving router at the end
 * @param generatorLagMs the longest time by which a measured send started late
 * @param problems failures that invalidate the run, apart from those in {@code counts}
 */
record OnlineResult(
        String routerVersion,
        String leader,
        long termsBeforeFault,
        List<Router> routers,
        List<PhaseMeter.Span> phases,
        MessageLedger.Counts counts,
        MessageLedger.Delays delays,
        SessionLedger.Displacement displacement,
        Optional<StormLedger.Figures> storm,
        long offline,
        long generatorLagMs,
        List<String> problems) {
    record Router(String id, boolean listener, SessionLedger.Share users, GcPauses pauses) {
        UsageMeter.Usage usageIn(PhaseMeter.Span span) {
            return Objects.requireNonNull(span.routers().get(id));
        }

        OptionalLong longestPauseMsIn(PhaseMeter.Span span) {
            return pauses.longestMs(span.fromMillis(), span.untilMillis());
        }
    }

    int disconnections() {
        return phases.stream().mapToInt(PhaseMeter.Span::disconnections).sum();
    }

    boolean good() {
        return counts.good() && offline == 0 && problems.isEmpty();
    }
}
