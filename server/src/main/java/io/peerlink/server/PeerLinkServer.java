package io.peerlink.server;

import io.peerlink.server.agreement.AgreedClock;
import io.peerlink.server.agreement.ClusterClock;
import io.peerlink.server.agreement.ReplicaAgreement;
import io.peerlink.server.audit.AuditLog;
import io.peerlink.server.backup.EmptyCommunity;
import io.peerlink.server.backup.PinnedCheckpoint;
import io.peerlink.server.backup.ScheduledBackups;
import io.peerlink.server.cluster.EmptyStart;
import io.peerlink.server.cluster.RouterClient;
import io.peerlink.server.cluster.RouterIdentityVerifier;
import io.peerlink.server.config.ExposureWarning;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.LocalOperator;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.UnsetRetentions;
import io.peerlink.server.dispatch.Dispatcher;
import io.peerlink.server.edge.admin.ClusterAccess;
import io.peerlink.server.edge.admin.OperatorTokens;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.LocalApi;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.grpc.EdgeServer;
import io.peerlink.server.edge.limits.ClientLimits;
import io.peerlink.server.edge.limits.FreeSpace;
import io.peerlink.server.edge.notification.Notifier;
import io.peerlink.server.edge.protocol.ContactChanges;
import io.peerlink.server.edge.relay.RelayApi;
import io.peerlink.server.edge.relay.RelayEndpoint;
import io.peerlink.server.edge.session.ClusterSessions;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.Placement;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.signin.SignInRenewals;
import io.peerlink.server.edge.web.WebServer;
import io.peerlink.server.edge.web.WebhookClient;
import io.peerlink.server.edge.webhook.GuardedPoster;
import io.peerlink.server.edge.webhook.HostResolver;
import io.peerlink.server.edge.webhook.WebhookDispatcher;
import io.peerlink.server.edge.webhook.WebhookSender;
import io.peerlink.server.format.ClusterFormat;
import io.peerlink.server.format.ClusterFormatLog;
import io.peerlink.server.format.FormatRaiser;
import io.peerlink.server.housekeeping.RetentionRecorder;
import io.peerlink.server.housekeeping.Sweeper;
import io.peerlink.server.housekeeping.Ticker;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.link.LinkThread;
import io.peerlink.server.link.RouterLinks;
import io.peerlink.server.logging.ClusterEventLog;
import io.peerlink.server.metrics.RouterMeters;
import io.peerlink.server.monitoring.MonitoringServer;
import io.peerlink.server.monitoring.Readiness;
import io.peerlink.server.purge.PurgeCoordinator;
import io.peerlink.server.raft.CommandLog;
import io.peerlink.server.raft.EpochLog;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import io.peerlink.server.raft.node.RaftNode;
import io.peerlink.server.replica.ClusterLog;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.IssuerRulesLog;
import io.peerlink.server.timer.Periodic;
import io.peerlink.server.tls.RouterTls;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.StateView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One router. It assembles the components, starts them in order and stops them in reverse order. */
public final class PeerLinkServer implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PeerLinkServer.class);
    /** All periods on the timer thread are multiples of 250 ms, so that it wakes four times per second. */
    private static final long CHECK_MS = 500;

    private static final long ROUTER_POLL_MS = 1_000;
    private static final long CLOCK_MS = 250;
    /** The reload interval that conf/peerlink.conf documents. */
    private static final long RELOAD_MS = 1_000;
    /** Shutdown pauses this long after a leadership transfer, to leave the CPU to the new leader. */
    private static final long TAKE_OVER_MS = 300;

    private static final int WORK_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
    /** A search keeps its thread busy, so searches get a quarter of the CPUs. */
    private static final int SEARCH_THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 4);
    /** Queries use at most half of the CPUs, so that a flood of queries cannot starve messaging. */
    private static final int QUERY_THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private static final int WORK_QUEUE_CAPACITY = 10_000;

    private final SecureRandom random = new SecureRandom();
    private final Deque<Part> started = new ArrayDeque<>();
    /** Each closes a client port, but not its connections. */
    private final List<Runnable> portClosers = new ArrayList<>();

    private final UnsetRetentions unsetRetentions = new UnsetRetentions();
    private final SessionRegistry sessions;
    private final Optional<RouterTls> tls;
    private final RouterClient others;
    private final RaftNode raft;
    private final DataDirectory data;
    private final RouterIdentityVerifier identityVerifier;
    private final LeaderGate leadership;
    private final OperatorList operators;
    private final Halt halt;
    private final boolean embedded;
    private final Duration drain;
    private @Nullable ServingDuties serving;
    private boolean handedOver;

    private record Part(String name, AutoCloseable closeable) {}

    private record Threads(
            ThreadPoolExecutor work,
            ThreadPoolExecutor queries,
            ThreadPoolExecutor searches,
            ScheduledThreadPoolExecutor timer) {}

    /** The path of a command into the log. {@code own} submits the leader's own commands, and {@code batcher} those of the clients. */
    private record Replication(
            AgreedClock realClock,
            ClusterClock clock,
            ClusterFormat format,
            ClusterLog log,
            CommandBatcher batcher,
            CommandBatcher own) {}

    /** The components that act when this router leads. */
    private record LeaderTasks(
            RetentionRecorder retentions,
            FormatRaiser raiser,
            Ticker ticker,
            Sweeper sweeper,
            ReplicaAgreement agreement,
            PurgeCoordinator purges,
            WebhookDispatcher webhooks,
            Notifier notifier) {}

    /** The components that serve clients. */
    private record Edge(
            EdgeContext context, AdapterContext adapters, RelayApi relay, ServingDuties clients, EdgeServer grpc) {}

    private PeerLinkServer(ServerConfig config, boolean join, Halt halt, boolean embedded) throws IOException {
        this.halt = halt;
        this.embedded = embedded;
        this.sessions = new SessionRegistry(config.routerId(), config.limits(), random);
        this.drain = config.drain();
        this.tls = RouterTls.of(config);
        this.operators = OperatorList.of(config);
        this.others = new RouterClient(tls);
        this.data = identify(config, join);
        this.identityVerifier = new RouterIdentityVerifier(config, data, others);
        if (data.isFresh()) {
            identityVerifier.verifyBeforeFirstStart();
        }
        data.claim();
        LeaderDuties duties = part("leader duties", new LeaderDuties());
        this.raft =
                part("raft", new RaftNode(config, data, duties, identityVerifier::confirmUnknownToOthers, tls, halt));
        this.leadership = new LeaderGate(raft::otherLeaderAddress, System::nanoTime);
        try {
            // Safe only now that the data is locked: another process could have been streaming a backup from it.
            PinnedCheckpoint.removeLeftovers(config.dataDir());
            assemble(config, duties);
            logListenAddresses(config);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private DataDirectory identify(ServerConfig config, boolean join) throws IOException {
        DataDirectory found = DataDirectory.open(config.dataDir(), config.clusterId(), config.routerId(), join);
        EmptyCommunity.refuseUnlessNew(config, found);
        if (!config.joinWhenEmpty() || !found.isUnclaimed()) {
            return found;
        }
        if (join) {
            return found.asSuccessor();
        }
        // A liveness probe must succeed while the router waits.
        Optional<MonitoringServer> http = monitoring(config);
        try {
            return new EmptyStart(config, found, others, tls).decide();
        } finally {
            http.ifPresent(MonitoringServer::close);
        }
    }

    /**
     * Starts a router and returns once it accepts connections. A leader may not have been elected yet.
     *
     * @param join if the data directory is empty, wait to be added to an existing cluster instead of bootstrapping a new one
     * @throws IOException if a port cannot be bound or the log cannot be read
     * @throws io.peerlink.server.identity.StartRefusedException if it is unsafe to start with this data directory
     */
    public static PeerLinkServer start(ServerConfig config, boolean join) throws IOException {
        return new PeerLinkServer(config, join, FatalFault::halt, false);
    }

    /**
     * Starts a router in a JVM that belongs to another program. It never ends the JVM or starts a garbage collection.
     *
     * @param onFault called on any thread when the router cannot continue; the caller must then close it
     */
    public static PeerLinkServer startEmbedded(ServerConfig config, Halt onFault) throws IOException {
        RaftNode.disableExit();
        return new PeerLinkServer(config, false, onFault, true);
    }

    /** Returns true if this router is the leader, accepts sessions and writes the newest log format. */
    public boolean servesNewestFormat() {
        return leadership.isLeading() && raft.read(StateView::clusterFormat) == Formats.NEWEST;
    }

    /** Admits the commands in this router's container as an operator, and returns their token. */
    String addLocalOperator(String clusterId, boolean readOnly) {
        String token = OperatorTokens.random(clusterId, random);
        operators.setLocal(new LocalOperator(token, readOnly));
        return token;
    }

    private void assemble(ServerConfig config, LeaderDuties duties) throws IOException {
        Optional<MonitoringServer> http = monitoring(config).map(opened -> part("http", opened));
        Threads threads = createThreads();
        RouterMeters meters = part("metrics", new RouterMeters(config, raft));
        Replication replication = createReplication(config, meters);
        Dispatcher dispatcher = part("dispatch", new Dispatcher(raft));
        LeaderTasks tasks = createLeaderTasks(config, replication, threads);
        EdgeContext context = createEdgeContext(config, tasks.retentions(), replication, dispatcher, threads, meters);
        Readiness readiness = new Readiness(
                config.routerId(), raft::status, leadership, replication.log()::reachesMajority, context.freeSpace());
        Optional<ScheduledBackups> backups = backups(config, readiness);
        Edge edge = createEdge(context, replication, access(config, replication.log(), meters, tasks, backups), meters);
        meters.watch(tasks.webhooks());
        meters.watch(tasks.notifier());
        meters.watch(unsetRetentions);
        meters.watch(leadership, replication.log()::waitingNanos);
        meters.watch(new RouterMeters.Sources(
                replication.batcher(),
                dispatcher,
                tasks.sweeper(),
                sessions,
                readiness,
                replication.realClock(),
                replication.clock(),
                tls,
                operators));
        duties.assume(leaderDuties(duties, tasks, edge, replication.realClock()));

        startReplication(replication);
        tasks.retentions().poll();
        openClientPorts(config, edge, meters);
        http.ifPresent(opened -> part("http pages", opened.serve(readiness, meters::scrape)));
        // Closes before the adapters, so that the clients of relayed calls get an answer.
        part("relay", edge.relay());
        scheduleClientChecks(threads.timer(), edge, readiness, replication);
        scheduleClusterChecks(config, threads, duties, tasks);
        scheduleFileReloads(threads.timer());
        backups.ifPresent(configured -> schedule(configured, meters));
    }

    private Threads createThreads() {
        ThreadPoolExecutor work = workThreads("work", WORK_THREADS);
        part("work", work::shutdownNow);
        ThreadPoolExecutor queries = workThreads("query", QUERY_THREADS);
        part("query", queries::shutdownNow);
        ThreadPoolExecutor searches = workThreads("search", SEARCH_THREADS);
        part("search", searches::shutdownNow);
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "timer"));
        // Most long polls end early, and their timeouts would otherwise stay queued for up to a minute.
        timer.setRemoveOnCancelPolicy(true);
        part("timer", timer::shutdownNow);
        return new Threads(work, queries, searches, timer);
    }

    private Replication createReplication(ServerConfig config, RouterMeters meters) {
        LongSupplier monotonicMs = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        AgreedClock real = new AgreedClock(
                InstantSource.system(), monotonicMs, () -> identityVerifier.clocks(raft.status(), raft.history()));
        ClusterClock clock = new ClusterClock(real, monotonicMs, raft::appliedClockMs, raft.counts()::leaderChanges);
        ClusterFormat format = new ClusterFormat(() -> raft.read(StateView::clusterFormat));
        CommandLog leaderLog = new ClusterFormatLog(
                new IssuerRulesLog(epochLog(meters), config.access().issuers()), format);
        RouterLinks links = new RouterLinks(
                config,
                data.owner().raftId(),
                this::epoch,
                raft::members,
                raft.dialer(),
                part("links", new LinkThread()));
        ClusterLog log = new ClusterLog(config, raft, leaderLog, links, clock, random);
        CommandBatcher batcher = part("submit", new CommandBatcher(log, config.raft(), clock));
        part("proposals", log);
        // The leader's own commands end with its term, so they are neither forwarded nor resent.
        CommandBatcher own = part("leader's commands", new CommandBatcher(leaderLog, config.raft(), clock));
        return new Replication(real, clock, format, log, batcher, own);
    }

    private LeaderTasks createLeaderTasks(ServerConfig config, Replication replication, Threads threads) {
        CommandBatcher own = replication.own();
        PurgeCoordinator.Members members = new PurgeCoordinator.Members(
                config.routerId(),
                raft::status,
                raft::purgedIndex,
                router -> others.purgedIndex(config.clusterId(), raft.history(), router),
                RaftNode.SEGMENT_BYTES);
        WebhookClient client = part("webhook client", new WebhookClient());
        HostResolver resolver = HostResolver.system();
        ClusterClock clock = replication.clock();
        WebhookSender sender = new WebhookSender(config.webhooks(), resolver, client, clock);
        GuardedPoster pushes = GuardedPoster.forPushes(config.notifications().pushServices(), resolver, client);
        return new LeaderTasks(
                new RetentionRecorder(config.retention(), raft, replication.batcher(), unsetRetentions),
                new FormatRaiser(
                        replication.format(),
                        own,
                        () -> identityVerifier.supportedFormats(raft.status(), raft.history())),
                part("tick", new Ticker(own, raft, config)),
                part("sweep", new Sweeper(own, raft, config.retention())),
                part("agreement", agreement(config, own)),
                new PurgeCoordinator(members, raft, own, threads.work()),
                part("webhooks", new WebhookDispatcher(config.webhooks(), sender, raft, own, clock::millis)),
                part(
                        "notifications",
                        new Notifier(config, pushes, raft, new ContactChanges(own), clock, random, threads.work())));
    }

    private EdgeContext createEdgeContext(
            ServerConfig config,
            RetentionRecorder retentions,
            Replication replication,
            Dispatcher dispatcher,
            Threads threads,
            RouterMeters meters)
            throws IOException {
        ClusterLog log = replication.log();
        SignInRenewals renewals = new SignInRenewals(
                config, replication.format(), new ContactChanges(replication.batcher()), replication.clock()::millis);
        return new EdgeContext(
                config,
                retentions::inForce,
                replication.clock(),
                replication.batcher(),
                dispatcher,
                leadership,
                replication.format(),
                raft::clientAddresses,
                sessions,
                new ClusterSessions(sessions, log.links(), log),
                new Placement(),
                new Signals(
                        raft,
                        threads.queries(),
                        replication.clock()::millis,
                        Issuer.isolated(config.access().issuers())),
                new ApiTokens(log, config.access().issuers(), renewals::onUse),
                JwtIssuers.of(config.access().issuers(), log, threads.work()),
                ClientLimits.of(config, raft),
                new FreeSpace(config.dataDir(), raft::diskReserveBytes),
                meters.edge(),
                threads.work(),
                threads.queries(),
                threads.searches(),
                threads.timer(),
                random);
    }

    private Edge createEdge(EdgeContext context, Replication replication, ClusterAccess access, RouterMeters meters)
            throws IOException {
        LocalApi local = new LocalApi(context, access);
        AdapterContext adapters = AdapterContext.of(context);
        RelayApi relay = new RelayApi(context, local, raft, raft.dialer(), meters.relay());
        RelayEndpoint endpoint =
                part("relay endpoint", new RelayEndpoint(context.config().clusterId(), leadership, local));
        ServingDuties clients =
                new ServingDuties(context, replication.log(), local, replication.realClock()::isTrusted);
        raft.listen(clients);
        raft.tunnelService().accept(tunnel -> replication.log().links().accept(tunnel, endpoint::accept));
        return new Edge(context, adapters, relay, clients, part("edge", new EdgeServer(adapters, relay, relay, tls)));
    }

    private LeaderDuties.Duties leaderDuties(LeaderDuties duties, LeaderTasks tasks, Edge edge, AgreedClock clock) {
        return new LeaderDuties.Duties(
                leadership,
                effects -> {
                    tasks.webhooks().onApplied(effects);
                    tasks.notifier().onApplied(effects);
                },
                tasks.agreement()::onCompared,
                List.of(
                        tasks.retentions()::setLeading,
                        _ -> edge.clients().onLeadershipChanged(),
                        tasks.ticker()::setLeading,
                        tasks.sweeper()::setLeading,
                        tasks.agreement()::setLeading,
                        edge.grpc()::setServing,
                        tasks.raiser()::setLeading,
                        tasks.purges()::setLeading,
                        tasks.webhooks()::setLeading,
                        tasks.notifier()::setLeading),
                () -> servingTerm(clock, tasks.raiser(), duties));
    }

    private void startReplication(Replication replication) throws IOException {
        raft.start();
        data.markUsed();
        replication.batcher().start(halt);
        replication.own().start(halt);
    }

    private void openClientPorts(ServerConfig config, Edge edge, RouterMeters meters) throws IOException {
        edge.context().limits().descriptors().refresh();
        edge.clients().start();
        serving = edge.clients();
        edge.grpc().start();
        portClosers.add(edge.grpc()::stopAccepting);
        edge.context().work().execute(Signatures::warmUp);
        if (config.web().port() > 0) {
            portClosers.add(
                    part("web", WebServer.start(edge.adapters(), edge.relay(), tls, meters.web()))::stopAccepting);
        }
    }

    private void scheduleClientChecks(
            ScheduledExecutorService timer, Edge edge, Readiness readiness, Replication replication) {
        ClusterClock clock = replication.clock();
        EdgeContext context = edge.context();
        Periodic.startNow(timer, CLOCK_MS, replication.realClock()::poll);
        Periodic.startNow(timer, CHECK_MS, clock::logGap);
        Periodic.startNow(timer, CHECK_MS, context.freeSpace()::refresh);
        Periodic.startNow(timer, CHECK_MS, context.limits().descriptors()::refresh);
        Periodic.startNow(
                timer, CHECK_MS, () -> edge.grpc().setReady(readiness.check().ready()));
        Periodic.startNow(timer, CHECK_MS, () -> sessions.endExpired(clock.millis()));
        Periodic.startNow(timer, Signals.SWEEP_MS, context.signals()::sweep);
        Periodic.startNow(timer, RELOAD_MS, context.issuers()::refreshKeys);
    }

    private void scheduleClusterChecks(ServerConfig config, Threads threads, LeaderDuties duties, LeaderTasks tasks) {
        ScheduledExecutorService timer = threads.timer();
        Periodic.startNow(timer, CHECK_MS, duties::check);
        Periodic.startNow(timer, ROUTER_POLL_MS, tasks.raiser()::poll);
        Periodic.startNow(timer, ROUTER_POLL_MS, tasks.purges()::poll);
        Periodic.startNow(timer, ROUTER_POLL_MS, () -> poll(threads.work(), tasks.retentions()::poll));
        if (!embedded) {
            Periodic.startNow(timer, IdleGcTrigger.PERIOD_MS, IdleGcTrigger.of(raft.counts()::commands));
        }
        Periodic.startNow(timer, ROUTER_POLL_MS, () -> poll(threads.work(), this::verifyWithOthers));
        Periodic.startNow(
                timer,
                ClusterEventLog.PERIOD_MS,
                new ClusterEventLog(config.routerId(), raft::status, raft::unreachableMembers));
    }

    private Optional<ScheduledBackups> backups(ServerConfig config, Readiness readiness) {
        ScheduledBackups.Source source = new ScheduledBackups.Source(
                this::epoch, () -> readiness.check().ready(), raft::takeCheckpoint, raft::diskReserveBytes);
        return config.backups()
                .dir()
                .map(directory ->
                        new ScheduledBackups(config, directory, source, unsetRetentions, InstantSource.system()));
    }

    private void schedule(ScheduledBackups backups, RouterMeters meters) {
        meters.watch(backups);
        ScheduledThreadPoolExecutor thread =
                new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "scheduled-backup"));
        part("scheduled backups", thread::shutdownNow);
        Periodic.startNow(thread, ROUTER_POLL_MS, backups);
    }

    private void scheduleFileReloads(ScheduledExecutorService timer) {
        tls.ifPresent(credentials -> Periodic.startNow(timer, RELOAD_MS, credentials::reload));
        Periodic.startNow(timer, RELOAD_MS, operators::reload);
    }

    /**
     * Returns the serving term only once the clock is trusted, because a leader with a wrong clock would expire messages early. The cluster
     * must then have a format in which this version serves.
     */
    private OptionalLong servingTerm(AgreedClock clock, FormatRaiser raiser, LeaderDuties duties) {
        OptionalLong term = raft.servingTerm();
        return term.isPresent() && clock.isTrusted() && raiser.ensureServable(duties::check)
                ? term
                : OptionalLong.empty();
    }

    private OptionalLong epoch() {
        return EpochLog.epochOf(raft, data.owner().restoredIndex());
    }

    private CommandLog epochLog(RouterMeters meters) {
        return new EpochLog(
                meters.log(),
                () -> raft.read(StateView::applied),
                data.owner().restoredIndex(),
                System.currentTimeMillis());
    }

    private ClusterAccess access(
            ServerConfig config,
            ClusterLog log,
            RouterMeters meters,
            LeaderTasks tasks,
            Optional<ScheduledBackups> backups)
            throws IOException {
        return new ClusterAccess(
                log,
                raft::status,
                raft.membership(),
                data,
                raft.history(),
                raft::newestCheckpoint,
                meters::load,
                others,
                operators,
                part(
                        "audit",
                        AuditLog.open(
                                config.dataDir(),
                                new AuditLog.Limits(
                                        config.access().auditBytes(),
                                        config.access().auditKeepBytes()),
                                InstantSource.system())),
                tasks.purges(),
                tasks.webhooks(),
                tasks.notifier(),
                unsetRetentions,
                backups);
    }

    private ReplicaAgreement agreement(ServerConfig config, CommandBatcher batcher) {
        return new ReplicaAgreement(
                new ReplicaAgreement.Sources(
                        config.routerId(), raft::status, index -> raft.read(view -> view.runningHash(index))),
                batcher,
                (router, index) -> others.stateHash(config.clusterId(), raft.history(), router, index),
                this::haltDiverged);
    }

    private void haltDiverged(String why, Exception cause) {
        try {
            data.markDiverged(why);
        } catch (UncheckedIOException e) {
            LOGGER.error("failed to record the state divergence for the next start", e);
        }
        halt.halt(FatalFault.DIVERGED, why + "; " + DataDirectory.REPLACE, cause);
    }

    private static Optional<MonitoringServer> monitoring(ServerConfig config) throws IOException {
        ServerConfig.Http http = config.http();
        InetSocketAddress address = new InetSocketAddress(http.bind(), http.port());
        return http.port() == 0 ? Optional.empty() : Optional.of(new MonitoringServer(config.routerId(), address));
    }

    private static void logListenAddresses(ServerConfig config) {
        LOGGER.info(
                "router {} of cluster {} is listening for clients on {} and for routers on {}, {}",
                config.routerId(),
                config.clusterId(),
                config.self().client(),
                config.self().raft(),
                config.tls().isPresent() ? "with TLS" : "in plain text");
        if (config.tls().isEmpty() && config.listensBeyondLoopback()) {
            LOGGER.warn("INSECURE: other machines can reach these ports without TLS (insecure = true): anyone on the"
                    + " network can read and forge messages and write to the Raft log");
        }
        ExposureWarning.of(config).forEach(warning -> LOGGER.warn("{}", warning.line()));
    }

    private static ThreadPoolExecutor workThreads(String name, int threads) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WORK_QUEUE_CAPACITY),
                task -> new Thread(task, name));
    }

    /** Runs a periodic task that may block. */
    private static void poll(Executor work, Runnable task) {
        try {
            work.execute(task);
        } catch (RejectedExecutionException e) {
            // The work queue is full. The next timer run retries.
            LOGGER.debug("postponing a periodic check");
        }
    }

    private void verifyWithOthers() {
        identityVerifier.verifyWithOthers(
                raft.status(), epoch(), raft.appliedFormat(), leadership.isServing(), this::haltRefused);
    }

    private void haltRefused(StartRefusedException refusal) {
        halt.halt(FatalFault.NOT_WELCOME, refusal.getMessage() + "; " + refusal.hint(), refusal);
    }

    private <T extends AutoCloseable> T part(String name, T closeable) {
        started.push(new Part(name, closeable));
        return closeable;
    }

    /** Hands the leadership and the sessions over, and finishes the requests. Blocks for up to {@code shutdown.drain} and 2 s. Idempotent. */
    public synchronized void handOver() {
        if (handedOver) {
            return;
        }
        handedOver = true;
        boolean wasLeader = leadership.isLeading();
        boolean transferred = raft.handOver();
        if (serving != null) {
            long deadlineNanos = System.nanoTime() + drain.toNanos();
            serving.drain()
                    .completeOnTimeout(null, drain.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            sessions.goAway("the router is shutting down", raft.otherLeaderAddress());
            portClosers.forEach(Runnable::run);
            serving.finishRequests(deadlineNanos);
            // This router may have won an election during the drain.
            transferred |= (transferred || !wasLeader) && raft.handOver();
        }
        sessions.goAway("the router is shutting down", raft.otherLeaderAddress());
        if (transferred) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TAKE_OVER_MS));
        }
    }

    /** Hands over, and closes the components in reverse order. */
    @Override
    public void close() {
        handOver();
        while (!started.isEmpty()) {
            Part part = started.pop();
            try {
                part.closeable().close();
            } catch (Exception e) {
                LOGGER.warn("{} did not stop cleanly", part.name(), e);
            }
        }
        LOGGER.info("stopped");
    }
}
