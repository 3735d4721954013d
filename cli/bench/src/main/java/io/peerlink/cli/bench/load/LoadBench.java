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
 * Generates load on a cluster and measures it. With a fixed rate, sends follow a schedule (open loop). Otherwise each outcome triggers the
 * next send (closed loop). Afterwards it checks that every acknowledged message was delivered.
 */
public final class LoadBench implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** How much longer than the load a sender's token is valid. It covers the setup of the other clients. */
    private static final Duration TOKEN_MARGIN = Duration.ofDays(1);
    /** Below the routers' limit on unsettled requests, so that a stall delays sends instead of failing them. */
    public static final int UNSETTLED_MAX = 15_000;

    /** The total credit of all receivers. It bounds the deliveries that this process holds on its heap. */
    private static final int CREDIT_ALL = 100_000;

    private static final int CREDIT_MIN = 100;
    private static final int CREDIT_MAX = 10_000;
    private static final int AWAY_AT_ONCE = 32;
    /** The average time allowed for one offline member to join. */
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
    /** A unique name prefix, so that messages from an earlier run are not counted. */
    private final String run = "bench-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + "-";

    private final AtomicInteger joinedAway = new AtomicInteger();
    /** The next sender, and the number of skipped sends. Only the pacer's thread accesses them until it stops. */
    private int nextSender;

    private long heldBack;
    private long unconfirmed;

    /**
     * The results of a run.
     *
     * @param rate acknowledged sends or deliveries per second, depending on the workload
     * @param micros the latencies of those events
     * @param errors sends that failed, and receivers whose confirmations did not arrive
     * @param heldBack scheduled sends that were skipped, because too many were in flight or this process was too slow
     * @param perSecond the number of those events in each full second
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
        /** Returns true if every acknowledged message was delivered once, nothing failed, and at least one latency was recorded. */
        boolean good() {
            return lost == 0
                    && doubled == 0
                    && errors == 0
                    && heldBack == 0
                    && micros.getTotalCount() > 0
                    && routers.stream().allMatch(RouterUsage::ranThroughout);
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

    /** Runs the workload. {@code seconds} receives the event count of each second, including the warm-up. */
    Result run(LongConsumer seconds) throws InterruptedException {
        connect();
        // Promote long-lived objects now. Otherwise GC pauses of 40 ms in this process would count as router latency.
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
                "all sends to complete", TIMEOUT, () -> senders.stream().allMatch(sender -> sender.unsettled() == 0));
        return result(awaitDeliveries(), since(before, after));
    }

    private void connect() throws InterruptedException {
        for (int i = 0; i < plan.receivers(); i++) {
            LoadReceiver receiver = new LoadReceiver(client("r" + i, 1), deliveries);
            receivers.add(receiver);
            if (plan.shape().receivesDuringRun()) {
                receiver.subscribe();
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
            addOfflineMembers();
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

    /** Adds the offline members to the group. */
    private void addOfflineMembers() throws InterruptedException {
        ExecutorService executor = Executors.newFixedThreadPool(AWAY_AT_ONCE);
        try {
            for (int i = 0; i < plan.away(); i++) {
                String name = "a" + i;
                executor.submit(() -> {
                    try (PeerLinkClient member = client(name, 1)) {
                        member.joinGroup(run + "group").join();
                        joinedAway.incrementAndGet();
                    }
                });
            }
            executor.shutdown();
            Polling.until(
                    "the offline members to join",
                    TIMEOUT.plusMillis((long) AWAY_MS_MAX * plan.away()),
                    executor::isTerminated);
            if (joinedAway.get() < plan.away()) {
                throw new IllegalStateException("only " + joinedAway + " of " + plan.away() + " members could join");
            }
        } finally {
            executor.shutdownNow();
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
                .credit(Math.clamp(CREDIT_ALL / plan.receivers(), CREDIT_MIN, CREDIT_MAX))
                .connectTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .agent("peerlink-bench");
        return builder.build().connect();
    }

    private void watch(Duration time, LongConsumer seconds) throws InterruptedException {
        long start = System.nanoTime();
        long before = eventCount();
        for (long passed = 0; passed < time.toNanos(); ) {
            passed = Math.min(time.toNanos(), passed + TimeUnit.SECONDS.toNanos(1));
            TimeUnit.NANOSECONDS.sleep(start + passed - System.nanoTime());
            long count = eventCount();
            seconds.accept(count - before);
            before = count;
        }
    }

    private long eventCount() {
        return plan.shape().receivesDuringRun() ? delivered() : acknowledged();
    }

    private long acknowledged() {
        return senders.stream().mapToLong(LoadSender::acknowledged).sum();
    }

    private LoadMeter primary() {
        return plan.shape().receivesDuringRun() ? deliveries : acknowledgements;
    }

    /** Runs on the pacer's thread. */
    private void sendNext(long due) {
        LoadSender sender = senders.get(nextSender);
        nextSender = (nextSender + 1) % senders.size();
        if (sender.unsettled() < UNSETTLED_MAX) {
            sender.send(due);
        } else {
            heldBack++;
        }
    }

    /** Waits for the deliveries, and returns their expected number. */
    private long awaitDeliveries() throws InterruptedException {
        if (!plan.shape().receivesDuringRun()) {
            receivers.forEach(LoadReceiver::subscribe);
        }
        long due = acknowledged() * (plan.shape() == Workload.Shape.FANOUT ? plan.receivers() : 1);
        long seen = -1;
        // Keep waiting while deliveries make progress.
        while (delivered() < due && delivered() > seen) {
            seen = delivered();
            Polling.atMost(Duration.ofSeconds(10), () -> delivered() >= due);
        }
        unconfirmed =
                receivers.stream().filter(receiver -> !receiver.drain(TIMEOUT)).count();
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
