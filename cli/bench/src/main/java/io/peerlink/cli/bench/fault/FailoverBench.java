package io.peerlink.cli.bench.fault;

import io.peerlink.cli.bench.load.LoadBench;
import io.peerlink.cli.bench.load.LoadMeter;
import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.DiskWatch;
import io.peerlink.cli.bench.support.Disruption;
import io.peerlink.cli.bench.support.Pacer;
import io.peerlink.cli.local.Ledger;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.Polling;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.RouterInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/**
 * Sends at a fixed rate to one receiver while it disrupts one leader after another, and measures each gap in acknowledgements. The load is
 * open-loop: sends do not wait for earlier ones, so a stall shows in the latencies.
 */
final class FailoverBench {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final BenchCluster bench;
    private final LocalCluster cluster;
    private final Plan plan;
    private final Ledger ledger = new Ledger();
    private final LoadMeter acknowledgements = new LoadMeter();
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger unsettled = new AtomicInteger();
    private final AtomicLong heldBack = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();

    /**
     * The parameters of a run.
     *
     * @param rounds the number of failovers, at least one
     * @param time no new round starts after this time
     * @param rate sends per second
     * @param size the body size in bytes; a body is at least as long as its number
     * @param warmUp the time without faults before the first round, for JIT compilation
     */
    record Plan(Disruption disruption, int rounds, Duration time, int rate, int size, Duration warmUp) {}

    /**
     * The result of one failover.
     *
     * @param gapMs the longest time between two acknowledgements in the round
     * @param diskMs the slowest fsync of the routers' shared disk in the round
     */
    record Round(long gapMs, long diskMs) {}

    /**
     * The results of a run.
     *
     * @param rate acknowledgements per second after the warm-up
     * @param micros acknowledgement latencies after the warm-up, in microseconds
     * @param longestGapMs the longest gap in the whole run, including router restarts
     * @param heldBack scheduled sends that were skipped, because too many were in flight or this process was too slow
     * @param errors sends that failed
     * @param perSecond acknowledgements in each second after the warm-up
     */
    record Result(
            List<Round> rounds,
            double rate,
            Histogram micros,
            long longestGapMs,
            long acknowledged,
            long delivered,
            long lost,
            long doubled,
            long outOfOrder,
            long heldBack,
            long errors,
            List<Long> perSecond) {
        /** Returns a quantile of the rounds' gaps: 0.5 for the median, 1 for the maximum. */
        long gapMs(double share) {
            List<Long> sorted = rounds.stream().map(Round::gapMs).sorted().toList();
            return sorted.get((int) ((sorted.size() - 1) * share));
        }

        boolean good() {
            return lost == 0 && doubled == 0 && outOfOrder == 0 && heldBack == 0 && errors == 0;
        }
    }

    FailoverBench(BenchCluster bench, Plan plan) {
        this.bench = bench;
        this.cluster = bench.routers();
        this.plan = plan;
    }

    /**
     * Runs all rounds.
     *
     * @param progress called after each round
     */
    Result run(Consumer<Round> progress) throws InterruptedException, IOException {
        cluster.start();
        cluster.awaitLeader(TIMEOUT);
        try (DiskWatch disk = new DiskWatch(bench.directory());
                PeerLinkClient receiver = bench.connect("receiver", TIMEOUT);
                PeerLinkClient sender = bench.connect("sender", TIMEOUT);
                Pacer pacer = new Pacer(plan.rate, due -> send(sender, due))) {
            receiver.subscribe(message -> ledger.presented(numberOf(message.text())));
            Polling.until(
                    "the warm-up to finish",
                    TIMEOUT.plus(plan.warmUp),
                    () -> ledger.acknowledgedCount() >= plan.rate * plan.warmUp.toMillis() / 1_000);
            acknowledgements.open();
            List<Round> rounds = rounds(disk, progress);
            acknowledgements.close();
            heldBack.addAndGet(pacer.stop());
            await("all sends to complete", () -> unsettled.get() == 0);
            Polling.atMost(TIMEOUT, () -> ledger.presentedCount() >= ledger.acknowledgedCount());
            return result(rounds);
        }
    }

    private List<Round> rounds(DiskWatch disk, Consumer<Round> progress) throws InterruptedException, IOException {
        List<Round> rounds = new ArrayList<>();
        long end = System.nanoTime() + plan.time.toNanos();
        while (rounds.isEmpty() || (rounds.size() < plan.rounds && System.nanoTime() - end < 0)) {
            Round round = round(disk);
            rounds.add(round);
            progress.accept(round);
        }
        return List.copyOf(rounds);
    }

    private Result result(List<Round> rounds) {
        return new Result(
                rounds,
                acknowledgements.perSecond(),
                acknowledgements.micros(),
                ledger.longestGapMs(),
                ledger.acknowledgedCount(),
                ledger.presentedCount(),
                ledger.lost(),
                ledger.doubled(),
                ledger.outOfOrder(),
                heldBack.get(),
                errors.get(),
                acknowledgements.eachSecond());
    }

    /** Sends one message. Latency counts from its scheduled time, which avoids coordinated omission. */
    private void send(PeerLinkClient sender, long dueNanos) {
        if (unsettled.get() >= LoadBench.UNSETTLED_MAX) {
            heldBack.incrementAndGet();
            return;
        }
        int number = sent.getAndIncrement();
        unsettled.incrementAndGet();
        sender.sendAsync(OutgoingMessage.text("receiver", text(number))).whenComplete((receipt, failure) -> {
            if (failure == null) {
                ledger.acknowledged(number, receipt.id());
                acknowledgements.add(dueNanos);
            } else {
                errors.incrementAndGet();
            }
            unsettled.decrementAndGet();
        });
    }

    private String text(int number) {
        String digits = String.valueOf(number);
        return digits + " ".repeat(Math.max(0, plan.size - digits.length()));
    }

    private static int numberOf(String text) {
        return Integer.parseInt(text.strip());
    }

    private Round round(DiskWatch disk) throws InterruptedException, IOException {
        await("all three routers to be in sync", this::allInSync);
        int before = ledger.acknowledgedCount();
        await("one second of acknowledgements", () -> ledger.acknowledgedCount() >= before + plan.rate);
        LocalRouter leader = cluster.awaitLeader(TIMEOUT);
        int first = ledger.acknowledgedCount() - 1;
        long began = System.nanoTime();
        plan.disruption.inject(leader);
        int sentBefore = sent.get();
        await("acknowledgements from another leader", () -> ledger.acknowledgedCount() >= sentBefore + plan.rate);
        Round round = new Round(ledger.longestGapMs(first), disk.longestMs(began));
        plan.disruption.heal(leader);
        return round;
    }

    private boolean allInSync() {
        List<RouterInfo> routers = cluster.routers().stream()
                .map(router -> cluster.info(router))
                .flatMap(Optional::stream)
                .toList();
        long committed = routers.stream()
                .mapToLong(router -> router.log().committed())
                .max()
                .orElse(0);
        return routers.size() == cluster.routers().size()
                && routers.stream().anyMatch(RouterInfo::ready)
                && routers.stream().allMatch(router -> router.log().applied() >= committed - plan.rate);
    }

    private static void await(String what, BooleanSupplier condition) throws InterruptedException {
        Polling.until(what, TIMEOUT, condition);
    }
}
