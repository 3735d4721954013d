package io.peerlink.benchmarks.rooms;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares the latencies of two routers with different numbers of managed groups, in alternating rounds. Needs Linux. */
public final class ManagedGroupsBench {
    private static final String MEMORY = "1536m";
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 7;
    private static final Duration ROUND = Duration.ofSeconds(1);

    private ManagedGroupsBench() {}

    /** @param arguments the two numbers of groups; by default 100,000 and 1,000,000 */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        List<Integer> sizes = Stream.of(arguments.length == 0 ? new String[] {"100000", "1000000"} : arguments)
                .map(size -> size.matches("[1-9][0-9]{0,3}0000") ? Integer.parseInt(size) : 0)
                .toList();
        if (sizes.size() != 2 || sizes.contains(0)) {
            System.err.println("usage: managed-groups [SMALL LARGE]    (multiples of 10000; default: 100000 1000000)");
            System.exit(2);
        }
        Path scratch = Files.createTempDirectory("peerlink-managed-groups");
        try (Marketplace small = new Marketplace(scratch.resolve("small"), sizes.get(0), MEMORY);
                Marketplace large = new Marketplace(scratch.resolve("large"), sizes.get(1), MEMORY)) {
            for (Marketplace market : List.of(small, large)) {
                long start = System.nanoTime();
                market.fill();
                System.out.printf("%,d groups filled in %.0f s%n", market.groups(), (System.nanoTime() - start) / 1e9);
            }
            compare("create a group", Marketplace::createGroup, small, large);
            compare("send", Marketplace::sendAsSeller, small, large);
            compare("log in", Marketplace::logInAsSeller, small, large);
            compare("first page", Marketplace::readFirstPage, small, large);
            for (Marketplace market : List.of(small, large)) {
                erase(market);
                System.out.printf(
                        "%,d groups: peak resident memory %,d MiB of %s%n",
                        market.groups(), market.peakResidentMib(), MEMORY);
            }
        }
        Files.delete(scratch);
    }

    private static void compare(String label, Consumer<Marketplace> call, Marketplace small, Marketplace large) {
        Timings ofSmall = new Timings();
        Timings ofLarge = new Timings();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            if (round == 0) {
                ofSmall = new Timings();
                ofLarge = new Timings();
            }
            ofSmall.addFor(ROUND, () -> call.accept(small));
            ofLarge.addFor(ROUND, () -> call.accept(large));
        }
        System.out.printf(
                "%s: p50 %.2f and %.2f ms, ratio %.2f; p99 %.1f and %.1f ms%n",
                label,
                ofSmall.ms(0.5),
                ofLarge.ms(0.5),
                ofLarge.ms(0.5) / ofSmall.ms(0.5),
                ofSmall.ms(0.99),
                ofLarge.ms(0.99));
    }

    private static void erase(Marketplace market) {
        Timings before = new Timings().addFor(ROUND.multipliedBy(ROUNDS), market::sendAsBystander);
        Timings during = new Timings();
        long start = System.nanoTime();
        market.eraseSeller();
        do {
            during.addFor(ROUND.dividedBy(4), market::sendAsBystander);
        } while (market.isErasingSeller());
        System.out.printf(
                "%,d groups: erased the seller in %.1f s; another user's sends before and during: p50 %.2f and %.2f ms, p99 %.1f and %.1f ms, max %.0f and %.0f ms%n",
                market.groups(),
                (System.nanoTime() - start) / 1e9,
                before.ms(0.5),
                during.ms(0.5),
                before.ms(0.99),
                during.ms(0.99),
                before.ms(1),
                during.ms(1));
    }
}
