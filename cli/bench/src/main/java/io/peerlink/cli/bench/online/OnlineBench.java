package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.Pacer;
import io.peerlink.cli.bench.user.UserLoop;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.RouterInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Takes the users of a running cluster through the phases of one run. */
final class OnlineBench implements AutoCloseable {
    /** The attach phase fails if no further user attaches for this long. */
    private static final Duration ATTACH_LIMIT = Duration.ofSeconds(30);

    private static final Duration SETTLE_LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final LocalCluster cluster;
    private final OnlinePlan plan;
    private final Consumer<PhaseMeter.Span> progress;
    private final RouterInfo firstLeader;
    private final UserLoop loop;
    private final Population population;
    private final PhaseMeter meter;
    /** The routers that the fault has left in service. */
    private final List<LocalRouter> serving;

    private final List<String> problems = new ArrayList<>();

    /** {@code progress} is called after each phase. */
    OnlineBench(BenchCluster bench, JwtIssuer issuer, OnlinePlan plan, Consumer<PhaseMeter.Span> progress)
            throws InterruptedException {
        this.cluster = bench.routers();
        this.plan = plan;
        this.progress = progress;
        this.serving = new ArrayList<>(cluster.routers());
        this.firstLeader = leaderOf(cluster);
        boolean storm = plan.fault() == Fault.STORM;
        List<String> addresses = serving.stream()
                .filter(router ->
                        !(plan.followersOnly() || storm) || !router.id().equals(firstLeader.routerId()))
                .filter(router -> plan.listeners() == 0 || router.isListener())
                .limit(storm ? 1 : serving.size())
                .map(plan::addressOf)
                .toList();
        this.loop = new UserLoop(plan.via(), bench.trust(), plan.sessionsPerConnection());
        this.population = new Population(loop, plan, addresses, issuer);
        this.meter = new PhaseMeter(cluster.routers());
    }

    OnlineResult run() throws InterruptedException, IOException {
        attach();
        if (plan.groupSize() > 0 || plan.announce() > 0) {
            createGroups();
        }
        if (!plan.warmUp().isZero()) {
            warmUp();
        }
        if (!plan.idleTime().isZero()) {
            Thread.sleep(plan.idleTime().toMillis());
            end(Phase.IDLE);
        }
        RouterInfo leader;
        try (Pacer load = chat(true)) {
            queryFor(plan.loadTime());
            leader = leaderOf(cluster);
            end(Phase.LOAD);
            if (plan.fault() != Fault.NONE) {
                fault(cluster.router(leader.routerId()));
            }
            long missed = load.stop();
            if (missed > 0) {
                problems.add("the generator fell " + missed + " messages behind --rate");
            }
        }
        settle();
        end(Phase.SETTLE);
        if (plan.announce() > 0) {
            announce();
        }
        loop.execute(population::stop);
        return result(leader);
    }

    private void attach() throws InterruptedException {
        loop.execute(population::attach);
        for (int joined = 0; joined < plan.users(); joined = loop.call(population::joined)) {
            int before = joined;
            boolean progressed = await(ATTACH_LIMIT, () -> population.joined() > before || population.gaveUp() > 0);
            if (!progressed || loop.call(population::gaveUp) > 0) {
                throw stuck("only " + joined + " of " + plan.users() + " users attached");
            }
        }
        end(Phase.ATTACH);
    }

    private void createGroups() throws InterruptedException {
        loop.execute(population::createGroups);
        for (int missing = loop.call(population::missingMemberships);
                missing > 0;
                missing = loop.call(population::missingMemberships)) {
            int before = missing;
            if (!await(ATTACH_LIMIT, () -> population.missingMemberships() < before)) {
                throw stuck(missing + " users could not join their groups");
            }
        }
        end(Phase.GROUPS);
    }

    private CliException stuck(String what) {
        String cause = loop.call(() -> population.problem(servingAddresses())).orElse("timed out");
        return new CliException(
                ExitCode.FAILED, "STUCK", what + ": " + cause, "see the logs in " + cluster.directory());
    }

    private void queryFor(Duration time) throws InterruptedException {
        if (plan.queries() == 0) {
            Thread.sleep(time.toMillis());
            return;
        }
        try (Pacer queries = new Pacer(plan.queries(), due -> loop.execute(population::query))) {
            Thread.sleep(time.toMillis());
            queries.stop();
        }
        if (!await(SETTLE_LIMIT, () -> population.openQueries() == 0)) {
            problems.add("queries were still unanswered after " + SETTLE_LIMIT.toSeconds() + " s");
        }
    }

    private void announce() throws InterruptedException {
        int message = loop.call(population::announce);
        if (!await(SETTLE_LIMIT, () -> population.messages().isDelivered(message))) {
            problems.add("the announcement did not reach every member within " + SETTLE_LIMIT.toSeconds() + " s");
        }
        end(Phase.ANNOUNCE);
        loop.execute(() -> population.chat(System.nanoTime(), false));
        settle();
        end(Phase.CONFIRM);
    }

    private void warmUp() throws InterruptedException {
        try (Pacer load = chat(false)) {
            queryFor(plan.warmUp());
            load.stop();
        }
        settle();
        end(Phase.WARMUP);
    }

    private void fault(LocalRouter leader) throws InterruptedException {
        CompletableFuture.runAsync(population::beginFault, loop).join();
        long endNanos = System.nanoTime() + plan.faultTime().toNanos();
        try {
            plan.fault().inject(cluster, leader);
        } catch (PeerLinkException e) {
            problems.add("the fault was not confirmed: " + e.getMessage());
        }
        if (plan.fault() == Fault.STORM) {
            storm();
        }
        if (plan.fault().removesLeader()) {
            serving.remove(leader);
        }
        TimeUnit.NANOSECONDS.sleep(endNanos - System.nanoTime());
        end(Phase.FAULT);
    }

    private void storm() throws InterruptedException {
        loop.execute(population::beginStorm);
        if (!await(SETTLE_LIMIT, () -> offline() == 0)) {
            problems.add("users were still offline " + SETTLE_LIMIT.toSeconds() + " s after the storm began");
        }
    }

    private void settle() throws InterruptedException {
        if (!await(SETTLE_LIMIT, () -> population.messages().isSettled() && offline() == 0)) {
            problems.add("messages or users were still missing " + SETTLE_LIMIT.toSeconds() + " s after the last send");
        }
    }

    private OnlineResult result(RouterInfo leader) throws IOException {
        SessionLedger sessions = population.sessions();
        List<OnlineResult.Router> routers = new ArrayList<>();
        for (LocalRouter router : cluster.routers()) {
            SessionLedger.Share share = loop.call(() -> sessions.shareOf(plan.addressOf(router)));
            routers.add(new OnlineResult.Router(router.id(), router.isListener(), share, GcPauses.read(router.log())));
            if (serving.contains(router) && !router.isRunning()) {
                problems.add(router.id() + " exited with status " + router.exitStatus());
            }
        }
        loop.call(() -> population.problem(servingAddresses())).ifPresent(problems::add);
        return loop.call(() -> new OnlineResult(
                leader.version(),
                leader.routerId(),
                leader.term() - firstLeader.term(),
                routers,
                meter.spans(),
                population.messages().counts(),
                population.messages().delays(sessions::isDisplaced),
                sessions.displacement(),
                population.stormFigures(),
                offline(),
                population.longestLagMs(),
                List.copyOf(problems)));
    }

    private Pacer chat(boolean measured) {
        return new Pacer(plan.rate(), due -> loop.execute(() -> population.chat(due, measured)));
    }

    private void end(Phase phase) {
        progress.accept(meter.end(phase, loop.call(population.sessions()::disconnections)));
    }

    /** Includes the users that have not yet noticed that their router is frozen. */
    private long offline() {
        return population.sessions().absentFrom(servingAddresses()).count();
    }

    private List<String> servingAddresses() {
        return serving.stream().map(plan::addressOf).toList();
    }

    /** Evaluates the condition on the users' thread. */
    private boolean await(Duration limit, Supplier<Boolean> condition) throws InterruptedException {
        return Polling.atMost(limit, POLL_INTERVAL, () -> loop.call(condition));
    }

    private static RouterInfo leaderOf(LocalCluster cluster) throws InterruptedException {
        List<RouterInfo> found = new ArrayList<>();
        Polling.until("the leader's status", SETTLE_LIMIT, () -> {
            cluster.info(cluster.awaitLeader(SETTLE_LIMIT)).ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.get(0);
    }

    @Override
    public void close() {
        meter.close();
        loop.execute(population::stop);
        loop.close();
    }
}
