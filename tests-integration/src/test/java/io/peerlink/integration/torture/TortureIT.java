package io.peerlink.integration.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.structure.Checkout;
import io.peerlink.integration.support.RouterProcesses;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the torture harness without planted bugs. The long run injects every fault that needs no privileges, in an order
 * that the printed seed decides.
 */
@Tag("torture")
@RouterProcesses(3)
final class TortureIT {
    private static final Duration TIME = Duration.ofSeconds(90);
    /** The faults that need neither root nor extra tools, so the test is the same on every machine. The script also runs the others. */
    private static final List<String> FAULTS = List.of(
            "kill-leader",
            "kill-follower",
            "kill-majority",
            "kill-all",
            "pause-leader",
            "pause-follower",
            "rolling-restart",
            "kill-client",
            "pause-client",
            "slow-consumer",
            "connection-storm",
            "damaged-tail",
            "wiped-router",
            "membership-under-kill",
            "reset-connections",
            "delayed-bytes",
            "half-closed",
            "one-way-connections",
            "overtaking-connections",
            "lost-answers",
            "clock-jump",
            "cut-links",
            "kill-any",
            "pause-any",
            "damaged-checkpoint");

    @Test
    @Tag("long")
    void mixOfFaultsViolatesNoInvariant() {
        Trial trial = run(
                TIME, Long.getLong("torture.seed", System.currentTimeMillis() % 1_000_000), FAULTS, Optional.empty());
        assertThat(trial.verdict().line())
                .matches("acknowledged [0-9]+, lost 0, doubled 0, out of order 0, untruthful receipts 0, diverged 0,"
                        + " faults [0-9]+ in [0-9]+ kinds, longest gap [0-9]+ ms.*");
        trial.deleteFiles();
    }

    @Test
    void shortRunOfCommonFaultsViolatesNoInvariant() {
        List<String> faults =
                List.of("kill-leader", "kill-client", "pause-leader", "pause-client", "reset-connections");
        run(Duration.ofSeconds(25), 2, faults, Optional.empty()).deleteFiles();
    }

    /**
     * Every client waits for entries that a majority has stored, but whose acknowledgements never reached the leader. The random mix of
     * faults rarely causes this.
     */
    @Test
    @Tag("long")
    void leaderRecoversFromLostAppendResponses() {
        Trial trial = run(Duration.ofSeconds(15), 1, List.of("lost-answers"), Optional.empty());
        trial.deleteFiles();
    }

    @Test
    @Tag("long")
    void trimmingUnderFaultsViolatesNoInvariant() {
        List<String> faults = List.of("kill-leader", "pause-leader", "pause-client", "slow-consumer", "lost-answers");
        run(Duration.ofSeconds(30), 3, faults, Optional.of(Duration.ofSeconds(3)))
                .deleteFiles();
    }

    private static Trial run(Duration time, long seed, List<String> faults, Optional<Duration> history) {
        RunPlan minute = RunPlan.unplanted(Checkout.root(), seed);
        Trial trial = Trial.of(new RunPlan(
                minute.home(),
                minute.directory(),
                time,
                seed,
                minute.routers(),
                0,
                minute.cast(),
                RunPlan.suitablePaceMs(minute.routers()),
                0,
                Duration.ZERO,
                history,
                faults,
                minute.plant()));
        new Report(System.out).print(trial);
        assertThat(trial.isGood())
                .as("-Dtorture.seed=%d %s %s", seed, trial.failure(), trial.verdict())
                .isTrue();
        return trial;
    }
}
