package io.peerlink.integration.torture;

import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.integration.support.web.WebhookEndpoint;
import io.peerlink.integration.torture.check.Checker;
import io.peerlink.integration.torture.check.Verdict;
import io.peerlink.integration.torture.client.ClientSettings;
import io.peerlink.integration.torture.client.FollowedRooms;
import io.peerlink.integration.torture.client.GovernedUsers;
import io.peerlink.integration.torture.client.JobProducer;
import io.peerlink.integration.torture.client.OutboxWorkload;
import io.peerlink.integration.torture.client.ReadProbe;
import io.peerlink.integration.torture.client.ReadinessProbe;
import io.peerlink.integration.torture.client.WatchedChannel;
import io.peerlink.integration.torture.environment.Environment;
import io.peerlink.integration.torture.environment.Machine;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.HistoryWriter;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Op;
import io.peerlink.integration.torture.nemesis.ClientProcesses;
import io.peerlink.integration.torture.nemesis.FaultCatalogue;
import io.peerlink.integration.torture.nemesis.LoadCheck;
import io.peerlink.integration.torture.nemesis.Members;
import io.peerlink.integration.torture.nemesis.Nemesis;
import io.peerlink.integration.torture.nemesis.Proxies;
import io.peerlink.integration.torture.nemesis.Stage;
import io.peerlink.integration.torture.nemesis.Waiting;
import io.peerlink.integration.torture.plant.Plant;
import io.peerlink.integration.torture.plant.Rules;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * One run, which produces the history files for the checker. It starts the processes, injects faults, heals them, waits for quiescence and
 * records the routers' state. Closing it kills all its processes.
 */
final class Run implements AutoCloseable {
    /** Long election timeouts, because all processes share few cores. Frequent checkpoints, so that restarts use them. */
    private static final String CONFIG = "raft { election-timeout-min = 1s, election-timeout-max = 2s,"
            + " checkpoint-entries = 500, keep-entries = 200 }\n"
            // Routers in network namespaces do not listen on loopback.
            + "insecure = true\naccess { registration = open, " + OperatorEntry.of(Members.OPERATOR) + " }\n";

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);
    /** Each check reads all histories. The pause after it lasts at least this many times as long, which bounds the checks' share of a run. */
    private static final int CHECK_PAUSE_FACTOR = 30;

    private static final Duration ROOM_PACE = Duration.ofMillis(400);
    private static final Duration QUIET_LIMIT = Duration.ofSeconds(90);
    private static final Duration TRAFFIC_LIMIT = Duration.ofSeconds(30);
    private static final int CHECKS_PER_RECONNECT = 5;
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(60);
    private static final Duration DIGEST_LIMIT = Duration.ofSeconds(30);
    /** The digests of a million messages take many seconds, and a tick can spoil each attempt. */
    private static final Duration LARGE_DIGEST_LIMIT = Duration.ofMinutes(5);

    private final RunPlan plan;
    private final HistoryWriter history;
    private final Environment ground;
    private final WebhookEndpoint endpoint;
    private final LocalCluster cluster;
    private final ClientSettings settings;
    private final ClientProcesses clients;
    private final Proxies proxies;
    private final Stage stage;
    private final Thread onExit;
    private long nextCheck = System.nanoTime() + CHECK_INTERVAL.toNanos();

    Run(RunPlan plan) {
        this.plan = plan;
        Path directory = plan.directory();
        ground = Environment.setUp(plan.needs(), plan.routers(), directory);
        endpoint = new WebhookEndpoint(ground.harnessHost());
        cluster = ClusterInternals.operatedBy(
                        Members.OPERATOR,
                        LocalCluster.prepare(
                                plan.home(), ground.clusterDirectory(), places(plan, ground), config(plan, endpoint)))
                .withWeb();
        history = new HistoryWriter(directory.resolve("nemesis.history"));
        settings = new ClientSettings(
                0,
                directory,
                cluster.servers(),
                cluster.routers().stream().map(LocalRouter::webAddress).toList(),
                plan.seed(),
                new SecureRandom().nextLong(),
                plan.cast(),
                plan.paceMs(),
                plan.rate());
        clients = new ClientProcesses(
                settings, ground.clientPrefix(), Rules.jvmOption(planted(plan, Plant.Place.CLIENT)), history);
        proxies = new Proxies(ground, cluster, directory.resolve("proxies.log"), plan.seed());
        stage = new Stage(cluster, clients, ground, proxies, new HashSet<>());
        onExit = new Thread(this::killAll, "kill-all");
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    private static String config(RunPlan plan, WebhookEndpoint endpoint) {
        return CONFIG + "webhooks.allow = [\"" + endpoint.origin() + "\"]\n"
                + (plan.governsUsers() ? GovernedUsers.config() : "")
                + (plan.followsRooms() ? FollowedRooms.config() : "")
                // A brief outage under load should be served from the log, as it is with the default settings.
                + (plan.rate() > 0 ? "raft.keep-entries = 2000\n" : "")
                + (plan.purges() ? "retention.purge-delay = 5s\n" : "")
                + plan.history()
                        .map(kept -> "retention.history = " + kept.toSeconds() + "s\n")
                        .orElse("");
    }

    private static List<RouterPlacement> places(RunPlan plan, Environment ground) {
        List<RouterPlacement> places = new ArrayList<>();
        for (int i = 0; i < plan.routers(); i++) {
            List<String> options = new ArrayList<>(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"));
            // Only a router with four cores has a writer thread.
            options.add("-XX:ActiveProcessorCount=" + (i % 2 == 0 ? 4 : 2));
            List<Path> rules = new ArrayList<>(ground.routerRules());
            rules.addAll(planted(plan, Plant.Place.ROUTER));
            rules.addAll(i == 0 ? planted(plan, Plant.Place.ONE_ROUTER) : List.of());
            options.addAll(Rules.jvmOption(rules));
            RouterPlacement place = ground.place(i, Map.of("PEERLINK_JAVA_OPTS", String.join(" ", options)))
                    .asListener(i >= plan.routers() - plan.listeners());
            places.add(plan.rate() > 0 ? Machine.withOwnShare(place) : place);
        }
        return places;
    }

    private static List<Path> planted(RunPlan plan, Plant.Place place) {
        return plan.plant().filter(bug -> bug.where() == place).stream()
                .map(Plant::script)
                .toList();
    }

    /** Performs the run. If it throws, the history files cover everything up to the failure. */
    void perform() {
        history.append(Event.of(Kind.RUN_BEGAN, Op.NONE, -1, 0, 0));
        plan.history()
                .ifPresent(kept -> history.append(
                        Event.of(Kind.RETENTION, Op.NONE, -1, 0, 0).extra(kept.toNanos())));
        proxies.start();
        if (!plan.roundTrip().isZero()) {
            proxies.separateRouters(plan.roundTrip());
        }
        cluster.start();
        stage.restoreCluster();
        try (JobProducer producer = plan.cast().hasQueue() ? new JobProducer(settings, history) : null;
                OutboxWorkload outbox =
                        plan.hasOutbox() ? new OutboxWorkload(settings, history, endpoint, plan.purges()) : null;
                GovernedUsers users =
                        plan.governsUsers() ? new GovernedUsers(settings, history, operatorToken()) : null;
                FollowedRooms rooms =
                        plan.followsRooms() ? new FollowedRooms(settings, history, operatorToken()) : null;
                WatchedChannel channel = plan.watchesChannel() ? new WatchedChannel(settings, history) : null;
                ReadProbe probe = plan.probesReads() ? new ReadProbe(settings, history) : null;
                ReadinessProbe readiness = plan.probesReadiness()
                        ? new ReadinessProbe(settings, history, cluster.routers(), proxies::disturbsClients)
                        : null) {
            play(
                    Optional.ofNullable(producer),
                    Optional.ofNullable(outbox),
                    Optional.ofNullable(users),
                    Optional.ofNullable(rooms),
                    Optional.ofNullable(channel),
                    Optional.ofNullable(probe),
                    () -> readiness != null && readiness.hasSuspect());
        } finally {
            noteEnded();
        }
    }

    private void play(
            Optional<JobProducer> producer,
            Optional<OutboxWorkload> outbox,
            Optional<GovernedUsers> users,
            Optional<FollowedRooms> rooms,
            Optional<WatchedChannel> channel,
            Optional<ReadProbe> probe,
            BooleanSupplier hasSuspect) {
        clients.start();
        clients.send("go");
        producer.ifPresent(JobProducer::start);
        outbox.ifPresent(OutboxWorkload::start);
        users.ifPresent(GovernedUsers::start);
        rooms.ifPresent(workload -> workload.start(plan.plant().isPresent() ? Duration.ZERO : ROOM_PACE));
        channel.ifPresent(WatchedChannel::start);
        probe.ifPresent(ReadProbe::start);
        Optional<LoadCheck> load = plan.rate() > 0 ? Optional.of(new LoadCheck(stage, plan.rate())) : Optional.empty();
        load.ifPresent(LoadCheck::warmUp);
        new Nemesis(stage, FaultCatalogue.named(plan.faults()), plan.seed(), history, hasSuspect)
                .injectFaults(plan.time(), this::checkSoFar, () -> load.ifPresent(LoadCheck::check));
        load.map(LoadCheck::summary).ifPresent(System.out::println);
        stage.checkAlive();
        if (plan.plant().isEmpty()) {
            awaitTraffic();
        }
        producer.ifPresent(JobProducer::stop);
        outbox.ifPresent(OutboxWorkload::stop);
        users.ifPresent(GovernedUsers::stop);
        rooms.ifPresent(FollowedRooms::stop);
        channel.ifPresent(WatchedChannel::stop);
        probe.ifPresent(ReadProbe::finish);
        clients.send("stop");
        checkSoFar();
        settle();
        producer.ifPresent(this::drainQueue);
        outbox.ifPresent(workload -> workload.finish(operatorToken()));
        users.ifPresent(GovernedUsers::finish);
        rooms.ifPresent(FollowedRooms::finish);
        channel.ifPresent(WatchedChannel::finish);
        clients.send("quiet");
        clients.send("stored");
        noteDigests();
        history.append(Event.of(Kind.RUN_FINISHED, Op.NONE, -1, 0, 0));
        stage.checkAlive();
    }

    /**
     * Ends the run early if an invariant is already violated. With a planted bug, only the bug's own invariant counts. Runs with a planted
     * bug are short, so they are checked before every fault.
     */
    private void checkSoFar() {
        long start = System.nanoTime();
        if (plan.plant().isEmpty() && start < nextCheck) {
            return;
        }
        Verdict verdict = Checker.checkSoFar(plan.directory());
        long end = System.nanoTime();
        nextCheck = end + Math.max(CHECK_INTERVAL.toNanos(), CHECK_PAUSE_FACTOR * (end - start));
        boolean stop = plan.plant()
                .map(bug -> verdict.violates(bug.invariant()))
                .orElse(!verdict.violations().isEmpty());
        if (stop) {
            throw new IllegalStateException("an invariant is violated");
        }
    }

    /** Waits for two rounds in which every peer's cursor is at the head. The second round proves that nothing was still in flight. */
    private void settle() {
        long deadline = System.nanoTime() + QUIET_LIMIT.toNanos();
        int calmRounds = 0;
        while (calmRounds < 2) {
            long busy = clients.send("quiesce");
            calmRounds = busy == 0 ? calmRounds + 1 : 0;
            if (busy > 0 && System.nanoTime() > deadline) {
                history.append(Event.of(Kind.UNSETTLED, Op.NONE, -1, 0, 0)
                        .other((int) busy)
                        .number(QUIET_LIMIT.toSeconds()));
                throw new Waiting.WaitTimeoutException("all cursors are at the head", QUIET_LIMIT);
            }
        }
    }

    /** On a busy machine, a short run can end below the traffic minimums. The clients then continue for a limited time. */
    private void awaitTraffic() {
        long deadline = System.nanoTime() + TRAFFIC_LIMIT.toNanos();
        for (int check = 1; System.nanoTime() < deadline; check++) {
            Verdict verdict = Checker.checkSoFar(plan.directory());
            List<String> missingTraffic = verdict.traffic().missing(plan.routers(), plan.probesReads());
            if (verdict.missing().isEmpty()
                    && verdict.outbox().missing().isEmpty()
                    && verdict.governing().missing(plan.routers()).isEmpty()
                    && missingTraffic.isEmpty()) {
                return;
            }
            if (!missingTraffic.isEmpty() && check % CHECKS_PER_RECONNECT == 0) {
                // A slow peer rarely reconnects by itself, and only a new session moves it to a restarted router.
                clients.send("storm");
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
    }

    /** Waits until every job has ended and has a receipt. If the wait times out, the checker reports the remaining jobs. */
    private void drainQueue(JobProducer producer) {
        if (!Waiting.isMetWithin(DRAIN_LIMIT, producer::isDrained)) {
            System.out.println("the queue did not drain within " + DRAIN_LIMIT.toSeconds() + " s");
        }
        clients.send("stop-work");
        producer.recordStatuses();
    }

    private OperatorToken operatorToken() {
        RouterInfo info = Waiting.value(
                "a router tells the cluster's id",
                DIGEST_LIMIT,
                () -> cluster.leader().flatMap(leader -> cluster.info(leader)));
        return OperatorToken.create(Members.OPERATOR, info.clusterId(), Duration.ofHours(1));
    }

    /** Polls the routers until all report a digest at the same log index. Ticks keep advancing the log. */
    private void noteDigests() {
        List<RouterInfo> answers = new ArrayList<>();
        Waiting.until(
                "all routers tell their digest at one entry",
                plan.rate() > 0 ? LARGE_DIGEST_LIMIT : DIGEST_LIMIT,
                () -> {
                    answers.clear();
                    answers.addAll(ClusterInternals.digests(cluster));
                    return answers.size() == cluster.routers().size()
                            && answers.stream()
                                            .map(info -> info.digest().map(RouterInfo.StateDigest::index))
                                            .distinct()
                                            .count()
                                    == 1;
                });
        for (RouterInfo info : answers) {
            Optional<RouterInfo.StateDigest> digest = info.digest();
            history.append(Event.of(Kind.DIGEST, Op.NONE, -1, 0, 0)
                    .other(Integer.parseInt(info.routerId().substring(1)))
                    .number(digest.map(RouterInfo.StateDigest::index).orElse(0L))
                    .hash(digest.map(found -> Long.parseUnsignedLong(found.hex().substring(0, 16), 16))
                            .orElse(0L)));
        }
    }

    /** Records the exit status of each router that is not running. */
    private void noteEnded() {
        for (LocalRouter router : cluster.routers()) {
            if (!router.isRunning()) {
                history.append(Event.of(Kind.ENDED, Op.NONE, -1, 0, 0)
                        .other(Integer.parseInt(router.id().substring(1)))
                        .code(router.exitStatus())
                        .extra(stage.mayHalt().contains(router) ? 1 : 0));
            }
        }
    }

    private void killAll() {
        clients.close();
        cluster.close();
        proxies.close();
        endpoint.close();
        ground.close();
    }

    @Override
    public void close() {
        killAll();
        Runtime.getRuntime().removeShutdownHook(onExit);
        history.close();
    }
}
