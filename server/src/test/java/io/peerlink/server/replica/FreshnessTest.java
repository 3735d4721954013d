package io.peerlink.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Each test starts with a current replica whose next barrier has just begun. */
final class FreshnessTest {
    private static final long STEP_NANOS = Duration.ofMillis(500).toNanos();
    private long now;
    private long unanswered;
    private CompletableFuture<Void> probe = new CompletableFuture<>();
    private final Freshness freshness =
            new Freshness(this::newProbe, () -> unanswered, () -> now, Duration.ofSeconds(3), () -> {});

    FreshnessTest() {
        freshness.check();
        probe.complete(null);
        now += STEP_NANOS;
        freshness.check();
    }

    private CompletableFuture<Void> newProbe() {
        probe = new CompletableFuture<>();
        return probe;
    }

    private void pass(int seconds, Runnable meanwhile) {
        for (int i = 0; i < 2 * seconds; i++) {
            now += STEP_NANOS;
            meanwhile.run();
            freshness.check();
        }
    }

    @Test
    void staysCurrentWhileItAppliesABacklog() {
        pass(10, freshness::applied);
        assertThat(freshness.isCurrent()).isTrue();
        probe.complete(null);
        pass(10, freshness::applied);
        assertThat(freshness.isCurrent()).isTrue();
    }

    @Test
    void becomesStaleIfTheBacklogPersists() {
        pass(13, freshness::applied);
        assertThat(freshness.isStale()).isTrue();
    }

    @Test
    void becomesStaleIfTheLeaderDoesNotAnswer() {
        pass(3, () -> {
            freshness.applied();
            unanswered += STEP_NANOS;
        });
        assertThat(freshness.isStale()).isTrue();
    }

    @Test
    void onlyATimelyBarrierEndsTheStaleness() {
        pass(3, () -> {});
        assertThat(freshness.isStale()).isTrue();
        freshness.applied();
        probe.complete(null);
        assertThat(freshness.isStale()).isTrue();
        freshness.check();
        probe.complete(null);
        assertThat(freshness.isCurrent()).isTrue();
    }
}
