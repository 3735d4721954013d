package io.peerlink.cli.bench.fault;

import io.peerlink.cli.bench.load.LoadBench;
import io.peerlink.cli.bench.load.LoadMeter;
import io.peerlink.cli.bench.support.BenchCluster;
import io.peerlink.cli.bench.support.DiskWatch;
import io.peerlink.cli.bench.support.Ledger;
import io.peerlink.cli.bench.support.Pacer;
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
 * Sends at a fixed rate to one receiver while leader after leader is taken away, and measures how long acknowledgements stay
 * away each time. Open loop: a send that is due leaves, answered or not, so that a stall is not hidden.
 */
final class FailoverBench {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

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
     * What to do.
     *
     * @param rounds leaders to take away, at least one
     * @param time no further round begins after so long
     * @param rate sends per second
     * @param size bytes in a body, at least enough for its number
     * @param warmUp undisturbed sending before the first round: processes that have just started are still compiling what they
     *     do
     */
    record Plan(Disruption disruption, int rounds, Duration time, int rate, int size, Duration warmUp) {}

    /**
     * One leader taken away.
     *
     * @param gapMs the longest time between two acknowledgements around it
     * @param diskMs the longest time that the disk under all routers took for one block meanwhile
     */
    record Round(long gapMs, long diskMs) {}

    /**
     * What happened.
     *
     * @param rate acknowledgements a second, from the end of the warm-up on
     * @param micros until the acknowledgement of what was due in that time, in microseconds
     * @param longestGapMs in the whole run, the returns of the routers included
     * @param heldBack sends that were due and did not leave, as too many had no outcome or this process was too slow
     * @param errors sends that failed
     * @param perSecond acknowledgements in each second since the warm-up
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
        /** The gap that so much of the rounds did not go beyond: 0.5 for the median, 1 for the worst. */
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
     * @param progress told each round
     */
    Result run(Consumer<Round> progress) throws InterruptedException, IOException {
        cluster.start();
        cluster.awaitLeader(PATIENCE);
        try (DiskWatch disk = new DiskWatch(bench.directory());
                PeerLinkClient receiver = bench.connect("receiver", PATIENCE);
                PeerLinkClient sender = bench.connect("sender", PATIENCE);
                Pacer pacer = new Pacer(plan.rate, due -> send(sender, due))) {
            receiver.subscribe(message -> ledger.presented(numberOf(message.text())));
            Polling.until(
                    "the warm-up to finish",
                    PATIENCE.plus(plan.warmUp),
                    () -> ledger.acknowledgedCount() >= plan.rate * plan.warmUp.toMillis() / 1_000);
            acknowledgements.open();
            List<Round> rounds = rounds(disk, progress);
            acknowledgements.close();
            heldBack.addAndGet(pacer.stop());
            await("all sends to complete", () -> unsettled.get() == 0);
            Polling.atMost(PATIENCE, () -> ledger.presentedCount() >= ledger.acknowledgedCount());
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

    /** One send. Its time counts from when it was due, so that what a gap held up counts for all of it. */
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
        await("all three routers to be in sync", this::inStep);
        int before = ledger.acknowledgedCount();
        await("one second of acknowledgements", () -> ledger.acknowledgedCount() >= before + plan.rate);
        LocalRouter leader = cluster.awaitLeader(PATIENCE);
        int first = ledger.acknowledgedCount() - 1;
        long began = System.nanoTime();
        plan.disruption.inject(leader);
        int sentBefore = sent.get();
        await("acknowledgements from another leader", () -> ledger.acknowledgedCount() >= sentBefore + plan.rate);
        Round round = new Round(ledger.longestGapMs(first), disk.longestMs(began));
        plan.disruption.heal(leader);
        return round;
    }

    private boolean inStep() {
        List<RouterInfo> routers = cluster.routers().stream()
                .map(router -> cluster.info(router, false))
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
        Polling.until(what, PATIENCE, condition);
    }
}
