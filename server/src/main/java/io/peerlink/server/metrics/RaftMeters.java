package io.peerlink.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.peerlink.server.raft.RaftCounts;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.RouterStatus.Role;
import io.peerlink.server.raft.node.RaftNode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** The metrics for the Raft role, term and indexes, and for apply and checkpoint times. They are read on each scrape. */
final class RaftMeters {
    private final MeterRegistry registry;
    private final RaftNode raft;

    private RaftMeters(MeterRegistry registry, RaftNode raft) {
        this.registry = registry;
        this.raft = raft;
    }

    static void register(MeterRegistry registry, RaftNode raft) {
        RaftMeters meters = new RaftMeters(registry, raft);
        meters.registerStatus();
        meters.registerWork(raft.counts());
    }

    private void registerStatus() {
        for (Role role : Role.values()) {
            Gauge.builder("peerlink.raft.role", raft, node -> node.status().role() == role ? 1 : 0)
                    .description("1 for this router's current Raft role, otherwise 0")
                    .tag("role", role.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        gauge("peerlink.raft.term", "Raft term", RouterStatus::term);
        gauge(
                "peerlink.raft.commit.index",
                "Index of the last entry that this router knows to be committed",
                RouterStatus::commitIndex);
        gauge(
                "peerlink.raft.applied.index",
                "Index of the last entry applied to the state machine",
                RouterStatus::appliedIndex);
        gauge("peerlink.raft.lag.entries", "Committed entries that this router has not applied yet", RouterStatus::lag);
        gauge(
                "peerlink.raft.members",
                "Number of routers in the cluster",
                now -> now.members().size());
        gauge(
                "peerlink.raft.listeners",
                "Number of routers in the cluster that never vote",
                now -> now.members().size() - now.voters().size());
        gauge(
                "peerlink.raft.led",
                "1 if this router knows a leader that appears to have a majority",
                now -> now.hasLeader() ? 1 : 0);
        gauge(
                "peerlink.checkpoint.index",
                "Index of the last entry in the latest checkpoint",
                RouterStatus::checkpointIndex);
    }

    private void gauge(String name, String description, ToDoubleFunction<RouterStatus> value) {
        Gauge.builder(name, raft, node -> value.applyAsDouble(node.status()))
                .description(description)
                .register(registry);
    }

    private void registerWork(RaftCounts counts) {
        counter("peerlink.leader.changes", "Leader changes seen by this router", RaftCounts::leaderChanges);
        counter("peerlink.applied.commands", "Commands applied", RaftCounts::commands);
        FunctionTimer.builder(
                        "peerlink.apply", counts, RaftCounts::entries, RaftCounts::applyNanos, TimeUnit.NANOSECONDS)
                .description("Time spent applying entries")
                .register(registry);
        FunctionTimer.builder(
                        "peerlink.checkpoint",
                        counts,
                        RaftCounts::checkpoints,
                        RaftCounts::checkpointNanos,
                        TimeUnit.NANOSECONDS)
                .description("Time for which checkpoints pause the apply thread")
                .register(registry);
    }

    private void counter(String name, String description, ToDoubleFunction<RaftCounts> value) {
        FunctionCounter.builder(name, raft.counts(), value)
                .description(description)
                .register(registry);
    }
}
