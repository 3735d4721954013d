package io.peerlink.server.raft.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AppendWindowTest {
    private static final long MS = 1_000_000;

    private final AppendWindow window = new AppendWindow(Duration.ofMillis(250));
    private long now;
    private long callId;

    /** Sends the largest requests, one at a time, and returns the time that the last one took. */
    private long saturate(long bytesPerSecond, long latencyMs) {
        long nanos = 0;
        for (int i = 0; i < 10; i++) {
            long bytes = Math.min(4 << 20, window.requestBytesMax());
            window.sent(++callId, bytes, now);
            nanos = latencyMs * MS + bytes * 1_000 * MS / bytesPerSecond;
            now += nanos;
            window.answered(callId, now);
        }
        return nanos;
    }

    @ParameterizedTest
    @CsvSource({"200000, 2", "1000000, 2", "1000000, 80"})
    void aRequestOnANarrowLinkTakesAboutOneSecond(long bytesPerSecond, long latencyMs) {
        saturate(1_000_000_000, 1);

        assertThat(saturate(bytesPerSecond, latencyMs) / MS).isBetween(900L, 1_100L);
    }

    @ParameterizedTest
    @CsvSource({"1", "80", "400"})
    void aWideLinkGetsFullRequestsWhateverItsLatency(long latencyMs) {
        saturate(1_000_000_000, latencyMs);

        assertThat(window.requestBytesMax()).isGreaterThanOrEqualTo(4 << 20);
    }

    @Test
    void smallRequestsArePipelinedUntilTheOldestIsLate() {
        for (int i = 0; i < 20; i++) {
            window.sent(++callId, 1_000, i * MS);
        }

        assertThat(window.isOpen(249 * MS)).isTrue();
        assertThat(window.isOpen(250 * MS)).isFalse();
        window.answered(5, 250 * MS);
        assertThat(window.isOpen(250 * MS)).isTrue();
    }

    @Test
    void afterARejectionRequestsAreSentOneAtATimeUntilOneIsAccepted() {
        window.sent(1, 100, 0);
        window.sent(2, 100, 0);
        window.rejected();
        window.answered(1, MS);
        assertThat(window.isOpen(MS)).isFalse();

        window.answered(2, MS);
        assertThat(window.isOpen(MS)).isTrue();
        window.sent(3, 100, MS);
        assertThat(window.isOpen(MS)).isFalse();

        window.answered(3, MS);
        window.accepted();
        window.sent(4, 100, MS);
        assertThat(window.isOpen(MS)).isTrue();
    }

    @Test
    void aRejectedLargeRequestDoesNotEnlargeTheNextAttempts() {
        long initial = window.requestBytesMax();
        window.sent(1, 1 << 20, 0);
        window.rejected();
        window.answered(1, MS);
        assertThat(window.requestBytesMax()).isEqualTo(initial);

        window.sent(2, 100, MS);
        window.answered(2, 2 * MS);
        window.accepted();
        assertThat(window.requestBytesMax()).isGreaterThan(1 << 20);
    }

    @Test
    void aNewStreamStartsWithOneRequest() {
        window.reset();
        window.sent(1, 100, 0);

        assertThat(window.isOpen(0)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"100, 3", "1048576, 35", "4194304, 60"})
    void theDeadlineGrowsWithTheRequest(long bytes, long seconds) {
        window.sent(1, bytes, 0);

        assertThat(window.isStalled(seconds * 1_000 * MS)).isFalse();
        assertThat(window.isStalled((seconds + 1) * 1_000 * MS)).isTrue();
    }
}
