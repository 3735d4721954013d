package io.peerlink.server.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.peerlink.server.agreement.AgreedClock;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.backup.ScheduledBackups;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.WebObserver;
import io.peerlink.server.edge.admin.RouterLoad;
import io.peerlink.server.edge.notification.Notifier;
import io.peerlink.server.edge.relay.RelayObserver;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.edge.webhook.WebhookDispatcher;
import io.peerlink.server.housekeeping.Sweeper;
import io.peerlink.server.monitoring.Readiness;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.RouterStatus;
import io.peerlink.server.raft.node.RaftNode;
import io.peerlink.server.raft.node.RatisMetrics;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.tls.Credentials;
import io.peerlink.server.tls.RouterTls;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The metrics of one router. Most are read on each scrape. Events such as latencies, sizes and outcomes are recorded through {@link #edge}
 * and {@link #log}. Thread-safe.
 */
public final class RouterMeters implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final EdgeMeters edge = new EdgeMeters(registry);
    private final RelayMeters relay = new RelayMeters(registry);
    private final MeteredLog log;
    private final ProcessMeters process;
    private final BacklogWatch backlog;

    /** The components that the gauges read. */
    public record Sources(
            CommandBatcher batcher,
            Dispatcher dispatcher,
            Sweeper sweeper,
            SessionRegistry sessions,
            Readiness readiness,
            AgreedClock clock,
            ClusterTime clusterClock,
            Optional<RouterTls> tls,
            OperatorList operators) {}

    /** Registers the metrics that depend only on the Raft node. */
    public RouterMeters(ServerConfig config, RaftNode raft) {
        this.log = new MeteredLog(registry, batch -> raft.log().append(batch));
        this.process = new ProcessMeters(registry, config.dataDir());
        this.backlog = new BacklogWatch(raft);
        RaftMeters.register(registry, raft);
        StoreMeters.register(registry, raft, backlog);
        RatisMetrics measures = new RatisMetrics(
                raft.memberName(),
                () -> raft.status().members().stream()
                        .map(RouterStatus.Member::raftId)
                        .toList());
        registry.getPrometheusRegistry().register(new RatisCollector(measures));
        registry.getPrometheusRegistry().register(new QueueCollector(raft));
        registry.getPrometheusRegistry().register(new DelayCollector(raft));
        long policy = PolicyDigest.of(config);
        gauge(
                "peerlink.policy.digest",
                "Checksum of the registration policy, issuers and limits; must be equal on all routers",
                () -> policy);
    }

    public RelayObserver relay() {
        return relay;
    }

    /** Registers the gauges that read these components. */
    public void watch(Sources sources) {
        CommandBatcher batcher = sources.batcher();
        gauge(
                "peerlink.sessions",
                "Sessions attached to this router",
                () -> sources.sessions().size());
        gauge(
                "peerlink.stalled.sessions",
                "Sessions whose client is not reading pushed messages",
                () -> sources.dispatcher().stalledPumps());
        gauge(
                "peerlink.sweep.lag.seconds",
                "Time by which the leader's pass over old history has exceeded its period",
                () -> sources.sweeper().lagSeconds());
        gauge(
                "peerlink.waiting.commands",
                "Commands queued for a log entry",
                () -> batcher.load().commands());
        gauge(
                "peerlink.unsettled.bytes",
                "Size of the commands that have no outcome yet",
                () -> batcher.load().unsettledBytes());
        gauge(
                "peerlink.entries.in.flight",
                "Batches of commands that this router has proposed but not yet applied",
                () -> batcher.load().entriesInFlight());
        gauge(
                "peerlink.ready",
                "1 if the router passes the checks of /readyz",
                () -> sources.readiness().check().ready() ? 1 : 0);
        gauge(
                "peerlink.disk.low",
                "1 if free space is below disk-free-min",
                () -> sources.readiness().isDiskLow() ? 1 : 0);
        Gauge.builder("peerlink.clock.ahead", sources.clock(), clock -> clock.aheadMs() / 1_000.0)
                .description("Offset of this router's clock from the majority's; negative if it is behind")
                .baseUnit("seconds")
                .strongReference(true)
                .register(registry);
        gauge(
                "peerlink.cluster.clock.ahead.seconds",
                "Time by which the cluster clock is ahead of real time, because clocks were set back",
                () -> sources.clusterClock().aheadMs() / 1_000.0);
        FunctionCounter.builder("peerlink.operators.file.refused", sources.operators(), OperatorList::refused)
                .description("Polls of access.operators-file (one per second) that rejected the file")
                .register(registry);
        sources.tls().ifPresent(tls -> {
            certificate("client", tls.clients());
            certificate("raft", tls.raft());
        });
    }

    public void watch(LeaderGate gate, LongSupplier proposalWaitNanos) {
        gauge(
                "peerlink.serving",
                "1 if this router accepts clients",
                () -> gate.isServing() && !gate.isStopping() ? 1 : 0);
        gauge(
                "peerlink.proposal.oldest.seconds",
                "Age of this router's oldest batch of commands that is not applied yet; 0 if none waits",
                () -> proposalWaitNanos.getAsLong() / 1e9);
    }

    public void watch(UnsetRetentions unset) {
        gauge(
                "peerlink.retentions.unset",
                "Retentions that this router's configuration lacks, and whose recorded values stay in force",
                () -> unset.values().size());
    }

    public void watch(Notifier notifier) {
        NotificationMeters.register(registry, notifier);
    }

    public void watch(WebhookDispatcher webhooks) {
        registry.getPrometheusRegistry().register(new WebhookCollector(webhooks));
    }

    public void watch(ScheduledBackups backups) {
        gauge(
                "peerlink.backup.age.seconds",
                "Age of this history's newest backup in backups.dir; infinite if there is none",
                backups::ageSeconds);
        gauge(
                "peerlink.backup.foreign",
                "Backups in backups.dir that are unreadable or belong to another history of this cluster",
                backups::foreign);
        gauge("peerlink.backup.interval.seconds", "The value of backups.interval", backups::intervalSeconds);
        FunctionCounter.builder("peerlink.backup.failures", backups, ScheduledBackups::failures)
                .description("Failed attempts at a scheduled backup")
                .register(registry);
    }

    private void certificate(String port, Credentials credentials) {
        Gauge.builder(
                        "peerlink.certificate.expiry",
                        credentials,
                        shown -> Duration.between(Instant.now(), shown.validUntil())
                                .toSeconds())
                .description(
                        "Time until the certificate on this port or one of its issuers expires; negative after expiry")
                .baseUnit("seconds")
                .tag("port", port)
                .strongReference(true)
                .register(registry);
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    /** Returns the observer that records client events. */
    public EdgeObserver edge() {
        return edge;
    }

    /** Registers the metrics of the web port. Call it at most once. */
    public WebObserver web() {
        return new WebMeters(registry);
    }

    /** Returns the router's log, wrapped to record metrics. */
    public CommandLog log() {
        return log;
    }

    /** Returns this router's load statistics. */
    public RouterLoad load() {
        return new RouterLoad(
                edge.requests(),
                edge.deliveries(),
                backlog.now().entries(),
                log.p99Micros(),
                ProcessMeters.residentBytes());
    }

    /** Returns all metrics in the Prometheus text format. */
    public String scrape() {
        return registry.scrape();
    }

    @Override
    public void close() {
        process.close();
        registry.close();
    }
}
