package io.peerlink.client.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HandshakeTimeoutsTest {
    private final HandshakeTimeouts timeouts = new HandshakeTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(10));

    @Test
    void theChallengeTimeoutDoublesTwice() {
        assertThat(IntStream.range(0, 4)
                        .mapToLong(failures -> NANOSECONDS.toSeconds(timeouts.challengeNanos(failures))))
                .containsExactly(2L, 4L, 8L, 8L);
    }

    @Test
    void aRouterThatHangsAfterAPromptChallengeIsGivenUpEarly() {
        long delay = MILLISECONDS.toNanos(50);

        assertThat(NANOSECONDS.toMillis(timeouts.slowAttachNanos(delay))).isEqualTo(1_000);
        assertThat(NANOSECONDS.toMillis(timeouts.attachNanos(delay))).isEqualTo(4_000);
    }

    @Test
    void aBusyRouterGetsMoreTimeForTheAttach() {
        long delay = MILLISECONDS.toNanos(1_000);

        assertThat(NANOSECONDS.toMillis(timeouts.slowAttachNanos(delay))).isEqualTo(4_000);
        assertThat(NANOSECONDS.toMillis(timeouts.attachNanos(delay))).isEqualTo(8_000);
    }
}
