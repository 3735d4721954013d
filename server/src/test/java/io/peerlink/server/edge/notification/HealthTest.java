package io.peerlink.server.edge.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealthTest {
    private static final long HOUR_MS = 3_600_000;

    private final Health health = new Health("the service");

    @Test
    void oneUsersFailuresPauseNobodyElse() {
        for (int i = 0; i < 10; i++) {
            health.failed("mallory", "HTTP 429", i, Duration.ofHours(1));
        }

        assertThat(health.admit(10)).isZero();
        assertThat(health.failure()).contains("the service fails: HTTP 429");
    }

    @Test
    void aServiceThatIsDownForAnHourGetsAboutOneAttemptAMinute() {
        int attempts = 0;
        for (long nowMs = 1; nowMs < HOUR_MS; nowMs += 100) {
            if (health.admit(nowMs) == 0) {
                health.failed("user " + nowMs, "HTTP 503", nowMs, Duration.ZERO);
                attempts++;
            }
        }
        assertThat(attempts).isBetween(60, 70);

        health.succeeded();

        assertThat(List.of(health.admit(HOUR_MS), health.admit(HOUR_MS))).containsOnly(0L);
        assertThat(health.failure()).isEmpty();
    }

    @Test
    void thePauseObeysRetryAfter() {
        health.failed("ann", "HTTP 429", 1, Duration.ofMinutes(10));
        health.failed("ben", "HTTP 429", 1, Duration.ofMinutes(10));

        assertThat(health.admit(2)).isEqualTo(600_001);
    }
}
