package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/** Checks between two faults that every router catches up, and that the cluster meanwhile acknowledges at least half of the run's rate. */
public final class LoadCheck {
    private static final Duration WARM_UP = Duration.ofSeconds(15);
    private static final Duration STEADY_TIME = Duration.ofSeconds(10);
    /** A router has caught up if it has applied what the leader had committed this long ago. */
    private static final Duration LAG_MAX = Duration.ofSeconds(1);

    private final Stage stage;
    private final int rate;
    private final LongSummaryStatistics rates = new LongSummaryStatistics();
    private long longestCatchUpMs;

    public LoadCheck(Stage stage, int rate) {
        this.stage = stage;
        this.rate = rate;
    }

    /** Lets the new processes compile their code, and then checks the cluster before its first fault. */
    public void warmUp() {
        Waiting.pass(WARM_UP);
        check();
    }

    /** Throws if a router stays behind or the rate is too low. The measured time includes the catch-up. */
    public void check() {
        long start = System.nanoTime();
        long before = stage.clients().send("acknowledged");
        awaitCatchUp();
        long catchUpMs = millisSince(start);
        Waiting.pass(STEADY_TIME);
        // The first catch-up can precede the clients' return.
        awaitCatchUp();
        long acknowledged = stage.clients().send("acknowledged") - before;
        long elapsedMs = millisSince(start);
        long measured = 1_000 * acknowledged / elapsedMs;
        System.out.printf(
                "load: %d messages per second for %d ms, caught up after %d ms%n", measured, elapsedMs, catchUpMs);
        if (2 * measured < rate) {
            throw new IllegalStateException("the cluster acknowledged " + measured
                    + " messages per second, which is less than half of " + rate);
        }
        rates.accept(measured);
        longestCatchUpMs = Math.max(longestCatchUpMs, catchUpMs);
    }

    private void awaitCatchUp() {
        List<LocalRouter> behind = new ArrayList<>(stage.cluster().routers());
        Duration limit = stage.scaled(Stage.RECOVERY_LIMIT);
        boolean caughtUp = Waiting.isMetWithin(limit, () -> {
            stage.checkAlive();
            long committed = stage.leaderInfo().log().committed();
            Waiting.pass(LAG_MAX);
            behind.removeIf(router -> stage.cluster()
                    .info(router)
                    .filter(info -> info.log().applied() >= committed)
                    .isPresent());
            return behind.isEmpty();
        });
        if (!caughtUp) {
            throw new Waiting.WaitTimeoutException(behind.get(0).id() + " catches up under load", limit);
        }
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    public String summary() {
        return String.format(
                "load between faults: mean %.0f messages per second, lowest %d, longest catch-up %d ms",
                rates.getAverage(), rates.getMin(), longestCatchUpMs);
    }
}
