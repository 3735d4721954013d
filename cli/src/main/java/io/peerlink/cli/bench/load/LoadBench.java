package io.peerlink.cli.bench.load;

import io.peerlink.cli.bench.support.Pacer;
import io.peerlink.cli.bench.support.RouterUsage;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;

/**
 * Puts load on a cluster and measures it. Sends at a fixed rate leave when they are due, answered or not (open loop); without a
 * rate each outcome lets the next send go (closed loop). Afterwards it looks whether all that was acknowledged was delivered.
 */
public final class LoadBench implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** How much longer than the load a sender's token is valid. It covers the setup of the other clients. */
    private static final Duration TOKEN_MARGIN = Duration.ofDays(1);
    /** Below the routers' limit of unsettled requests, so that a stall is answered and not refused. */
    public static final int UNSETTLED_MAX = 15_000;

    /** Deliveries that may be on their way to this process, or wait in it: they share its heap. */
    private static final int CREDIT_ALL = 100_000;

    private static final int CREDIT_MIN = 100;
    private static final int CREDIT_MAX = 10_000;
    private static final int AWAY_AT_ONCE = 32;
    /** For one of them, on average. */
    private static final int AWAY_MS_MAX = 100;

    private final List<String> servers;
    private final RouterTrust trust;
    private final List<LocalRouter> routers;
    private final Workload plan;
    /** Present if the senders use the web port. */
    private final Optional<WebConnector> web;

    private final LoadMeter acknowledgements = new LoadMeter();
    private final LoadMeter deliveries = new LoadMeter();
    private final List<LoadSender> senders = new ArrayList<>();
    private final List<LoadReceiver> receivers = new ArrayList<>();
    private final List<PeerLinkClient> idle = new ArrayList<>();
    /** A run's names are its own: what an earlier run left in an inbox is not counted. */
    private final String run = "bench-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + "-";

    private final AtomicInteger joinedAway = new AtomicInteger();
    /** Whose send is due next, and how many did not leave: the pacer's, until it has stopped. */
    private int turn;

    private long heldBack;
    private long unconfirmed;

    /**
     * What was measured.
     *
     * @param rate of what the workload times: acknowledged sends, or deliveries, a second
     * @param micros its latencies
     * @param errors sends that failed, and receivers whose confirmations did not arrive
     * @param heldBack sends that were due and did not leave, as too many had no outcome or this process was too slow
     * @param perSecond of what the workload times, how many happened in each whole second
     */
    record Result(
            double rate,
            Histogram micros,
            double acknowledgedRate,
            Histogram acknowledgedMicros,
            long acknowledged,
            long delivered,
            long lost,
            long doubled,
            long errors,
            long heldBack,
            List<Long> perSecond,
            List<RouterUsage> routers) {
        /** Whether all that was acknowledged was delivered once, nothing failed, and there was something to time. */
        boolean good() {
            return lost == 0
                    && doubled == 0
                    && errors == 0
                    && heldBack == 0
                    && micros.getTotalCount() > 0
                    && routers.stream().allMatch(RouterUsage::isWhole);
        }
    }

    /**
     * Prepares a run.
     *
     * @param webServers the web addresses of {@code servers}, in the same order; used only by HTTP and WebSocket senders
     * @param routers the routers whose resource usage is reported; empty for an existing cluster
     */
    LoadBench(
            List<String> servers,
            List<String> webServers,
            RouterTrust trust,
            List<LocalRouter> routers,
            Workload plan) {
        this.servers = plan.via().servers(servers, trust);
        this.trust = trust;
        this.routers = routers;
        this.plan = plan;
        this.web = plan.via().usesWebPort()
                ? Optional.of(new WebConnector(WebAddresses.ofLeader(servers, webServers, trust), trust))
                : Optional.empty();
    }

    /** Runs the workload; {@code seconds} is told once a second, warm-up included, how many happened in that second. */
    Result run(LongConsumer seconds) throws InterruptedException {
        connect();
        // What this process keeps is set apart now, not in pauses of 40 ms that would be measured as the routers' time.
        System.gc();
        Optional<Pacer> pacer = Optional.empty();
        if (plan.rate() > 0) {
            pacer = Optional.of(new Pacer(plan.rate(), this::sendNext));
        } else {
            senders.forEach(sender -> sender.keepInFlight(plan.inFlight()));
        }
        watch(plan.warmUp(), seconds);
        List<RouterUsage> before = routers.stream().map(RouterUsage::of).toList();
        acknowledgements.open();
        deliveries.open();
        watch(plan.time(), seconds);
        acknowledgements.close();
        deliveries.close();
        List<RouterUsage> after = routers.stream().map(RouterUsage::of).toList();
        if (pacer.isPresent()) {
            heldBack += pacer.get().stop();
        }
        senders.forEach(LoadSender::stop);
        Polling.until(
                "all sends to complete", PATIENCE, () -> senders.stream().allMatch(sender -> sender.unsettled() == 0));
        return result(awaitDeliveries(), since(before, after));
    }

    private void connect() throws InterruptedException {
        for (int i = 0; i < plan.receivers(); i++) {
            LoadReceiver receiver = new LoadReceiver(client("r" + i, 1), deliveries);
            receivers.add(receiver);
            if (plan.shape().readsAlong()) {
                receiver.read();
            }
        }
        for (int i = 0; i < plan.idle(); i++) {
            idle.add(client("i" + i, 1));
        }
        for (int i = 0; i < plan.senders(); i++) {
            PeerLinkClient client = client("s" + i, plan.rate() > 0 ? UNSETTLED_MAX : plan.inFlight());
            String to = run + "r" + i % plan.receivers();
            if (plan.shape() == Workload.Shape.FANOUT) {
                to = run + "group";
                client.createGroup(to).join();
            }
            senders.add(new LoadSender(channel(client, to), plan.size(), acknowledgements));
        }
        if (plan.shape() == Workload.Shape.FANOUT) {
            receivers.stream()
                    .map(receiver -> receiver.client().joinGroup(run + "group"))
                    .toList()
                    .forEach(joined -> joined.join());
            joinAndLeave();
        }
    }

    /** Takes ownership of the client. A sender on the web port needs it only to create an API token. */
    private SendChannel channel(PeerLinkClient client, String to) throws InterruptedException {
        if (web.isEmpty()) {
            return new GrpcChannel(client, to);
        }
        ApiToken token;
        try (client) {
            Duration ttl = plan.warmUp().plus(plan.time()).plus(TOKEN_MARGIN);
            token = client.tokens()
                    .create(Set.of(), Optional.of(ttl), "peerlink-bench")
                    .join()
                    .token();
        }
        return plan.via() == Via.HTTP ? web.get().http(token, to) : web.get().webSocket(token, to);
    }

    /** Those members that are away. */
    private void joinAndLeave() throws InterruptedException {
        ExecutorService several = Executors.newFixedThreadPool(AWAY_AT_ONCE);
        try {
            for (int i = 0; i < plan.away(); i++) {
                String name = "a" + i;
                several.submit(() -> {
                    try (PeerLinkClient member = client(name, 1)) {
                        member.joinGroup(run + "group").join();
                        joinedAway.incrementAndGet();
                    }
                });
            }
            several.shutdown();
            Polling.until(
                    "the offline members to join",
                    PATIENCE.plusMillis((long) AWAY_MS_MAX * plan.away()),
                    several::isTerminated);
            if (joinedAway.get() < plan.away()) {
                throw new IllegalStateException("only " + joinedAway + " of " + plan.away() + " members could join");
            }
        } finally {
            several.shutdownNow();
        }
    }

    private PeerLinkClient client(String name, int inFlight) {
        ClientBuilder builder = PeerLinkClient.builder()
                .servers(servers)
                .trust(trust)
                .ownConnection(plan.ownConnections())
                .identity(Identity.generate(run + name))
                .maxInFlight(Math.max(1, inFlight))
                .maxBufferedBytes(Long.MAX_VALUE)
                .credit(Math.max(CREDIT_MIN, Math.min(CREDIT_MAX, CREDIT_ALL / plan.receivers())))
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE)
                .agent("peerlink-bench");
        return builder.build().connect();
    }

    private void watch(Duration time, LongConsumer seconds) throws InterruptedException {
        long start = System.nanoTime();
        long before = happened();
        for (long passed = 0; passed < time.toNanos(); ) {
            passed = Math.min(time.toNanos(), passed + TimeUnit.SECONDS.toNanos(1));
            TimeUnit.NANOSECONDS.sleep(start + passed - System.nanoTime());
            long count = happened();
            seconds.accept(count - before);
            before = count;
        }
    }

    private long happened() {
        return plan.shape().readsAlong() ? delivered() : acknowledged();
    }

    private long acknowledged() {
        return senders.stream().mapToLong(LoadSender::acknowledged).sum();
    }

    private LoadMeter primary() {
        return plan.shape().readsAlong() ? deliveries : acknowledgements;
    }

    /** On the pacer's thread. */
    private void sendNext(long due) {
        LoadSender sender = senders.get(turn);
        turn = (turn + 1) % senders.size();
        if (sender.unsettled() < UNSETTLED_MAX) {
            sender.send(due);
        } else {
            heldBack++;
        }
    }

    /** Returns how many deliveries there must be. */
    private long awaitDeliveries() throws InterruptedException {
        if (!plan.shape().readsAlong()) {
            receivers.forEach(LoadReceiver::read);
        }
        long due = acknowledged() * (plan.shape() == Workload.Shape.FANOUT ? plan.receivers() : 1);
        long seen = -1;
        // As long as it goes on it may take its time.
        while (delivered() < due && delivered() > seen) {
            seen = delivered();
            Polling.atMost(Duration.ofSeconds(10), () -> delivered() >= due);
        }
        unconfirmed =
                receivers.stream().filter(receiver -> !receiver.drain(PATIENCE)).count();
        return due;
    }

    private long delivered() {
        return receivers.stream().mapToLong(LoadReceiver::delivered).sum();
    }

    private static List<RouterUsage> since(List<RouterUsage> before, List<RouterUsage> after) {
        List<RouterUsage> use = new ArrayList<>();
        for (int i = 0; i < after.size(); i++) {
            use.add(after.get(i).since(before.get(i)));
        }
        return List.copyOf(use);
    }

    private Result result(long due, List<RouterUsage> use) {
        long doubled = receivers.stream().mapToLong(LoadReceiver::doubled).sum();
        return new Result(
                primary().perSecond(),
                primary().micros(),
                acknowledgements.perSecond(),
                acknowledgements.micros(),
                acknowledged(),
                delivered(),
                Math.max(0, due - (delivered() - doubled)),
                doubled,
                senders.stream().mapToLong(LoadSender::errors).sum() + unconfirmed,
                heldBack,
                primary().eachSecond(),
                use);
    }

    @Override
    public void close() {
        senders.forEach(LoadSender::close);
        receivers.forEach(LoadReceiver::close);
        idle.forEach(PeerLinkClient::close);
        web.ifPresent(WebConnector::close);
    }
}
