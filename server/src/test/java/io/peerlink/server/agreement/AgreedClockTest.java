package io.peerlink.server.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Simulates the clocks of three routers. */
final class AgreedClockTest {
    private static final long START = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long POLL_MS = 200;

    /** Each clock's offset from the true time. Index 0 is this router. */
    private final long[] ahead = new long[3];
    /** Whether each router responds. */
    private final boolean[] answers = {true, true, true};

    private final List<Long> requestTimes = new ArrayList<>();
    private long monotonic = 77;
    /** How long all machines were suspended, which the monotonic clock does not count. */
    private long suspendedMs;

    private AgreedClock clock;

    @BeforeEach
    void start() {
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own()), () -> monotonic, this::requestClocks);
    }

    private long truth() {
        return START + monotonic + suspendedMs;
    }

    private long own() {
        return truth() + ahead[0];
    }

    private List<CompletableFuture<Long>> requestClocks() {
        requestTimes.add(monotonic);
        List<CompletableFuture<Long>> reported = new ArrayList<>();
        for (int other = 1; other < ahead.length; other++) {
            reported.add(
                    answers[other]
                            ? CompletableFuture.completedFuture(truth() + ahead[other])
                            : CompletableFuture.failedFuture(new IllegalStateException("down")));
        }
        return reported;
    }

    private void advance(long millis) {
        for (long passed = 0; passed < millis; passed += POLL_MS) {
            monotonic += POLL_MS;
            clock.poll();
        }
    }

    @Test
    void followsLocalClockWithinTolerance() {
        ahead[0] = 3_000;
        start();
        advance(POLL_MS);
        assertThat(clock.millis()).isEqualTo(own());
        assertThat(clock.aheadMs()).isEqualTo(3_000);
        // Slew the clock in small steps, as NTP does.
        for (int step = 0; step < 20; step++) {
            ahead[0] -= 100;
            advance(POLL_MS);
            assertThat(clock.millis()).isEqualTo(own());
        }
    }

    @Test
    void neverFollowsWrongLocalClock() {
        advance(POLL_MS);
        for (long wrong : List.of(DAY, -DAY, 40 * 365 * DAY)) {
            ahead[0] = wrong;
            assertThat(clock.millis()).as("before the next poll").isEqualTo(truth());
            advance(3 * AgreedClock.PERIOD_MS);
            assertThat(clock.millis()).isEqualTo(truth());
            assertThat(clock.aheadMs()).isEqualTo(wrong);
        }
        ahead[0] = 0;
        advance(POLL_MS);
        assertThat(clock.aheadMs()).isZero();
    }

    @Test
    void usesMajorityTimeIfLocalClockIsWrongAtStartup() {
        ahead[0] = DAY;
        start();
        assertThat(clock.isTrusted()).isFalse();
        advance(POLL_MS);
        assertThat(clock.isTrusted()).isTrue();
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void ignoresOneWrongRemoteClock() {
        ahead[2] = DAY;
        advance(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
        ahead[2] = -DAY;
        advance(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void previousAgreedTimeBreaksTie() {
        advance(POLL_MS);
        answers[2] = false;
        ahead[0] = DAY;
        advance(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
        ahead[0] = 0;
        advance(AgreedClock.PERIOD_MS);
        ahead[1] = -DAY;
        advance(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void usesEarlierOfTwoClocksThatNeverAgreed() {
        answers[2] = false;
        ahead[1] = -DAY;
        advance(POLL_MS);
        assertThat(clock.millis()).isEqualTo(truth() - DAY);

        answers[2] = true;
        advance(AgreedClock.RETRY_MS + POLL_MS);
        assertThat(clock.millis()).as("a third clock breaks the tie").isEqualTo(truth());
    }

    @Test
    void followsLocalJumpIfNoRouterHasEverResponded() {
        answers[1] = false;
        answers[2] = false;
        assertThat(clock.isTrusted()).isFalse();
        advance(2 * AgreedClock.CONFIRMATION_TIMEOUT_MS);
        ahead[0] = -DAY;
        advance(POLL_MS);
        assertThat(clock.isTrusted()).as("it keeps serving").isTrue();
        assertThat(clock.millis()).isEqualTo(own());
    }

    @Test
    void acceptsJumpAfterAllMachinesWereSuspended() {
        advance(AgreedClock.PERIOD_MS);
        suspendedMs = DAY;
        assertThat(clock.millis()).as("the jump is unconfirmed").isEqualTo(truth() - DAY);
        advance(POLL_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void ignoresUnconfirmedJump() {
        advance(POLL_MS);
        answers[1] = false;
        answers[2] = false;
        ahead[0] = DAY;
        advance(3 * AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void fallsBackToLocalClockIfNoRouterResponds() {
        answers[1] = false;
        answers[2] = false;
        assertThat(clock.isTrusted()).isFalse();
        advance(AgreedClock.CONFIRMATION_TIMEOUT_MS);
        assertThat(clock.isTrusted()).isFalse();
        assertThat(requestTimes).as("one request per poll").hasSize((int)
                (AgreedClock.CONFIRMATION_TIMEOUT_MS / POLL_MS));
        advance(POLL_MS);
        assertThat(clock.isTrusted()).isTrue();
        assertThat(clock.millis()).isEqualTo(own());
        int before = requestTimes.size();
        advance(3 * AgreedClock.RETRY_MS);
        assertThat(requestTimes).as("it falls back to the retry interval").hasSize(before + 3);
    }

    @Test
    void confirmationTimeoutStartsWhenRouterBecomesLeader() {
        ahead[0] = DAY;
        start();
        answers[1] = false;
        answers[2] = false;
        advance(10 * AgreedClock.CONFIRMATION_TIMEOUT_MS);
        // The router becomes leader with the vote of a router whose client port is not open yet.
        assertThat(clock.isTrusted()).isFalse();
        advance(POLL_MS);
        assertThat(clock.isTrusted()).isFalse();
        answers[1] = true;
        advance(POLL_MS);
        assertThat(clock.isTrusted()).isTrue();
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void acceptsResponseThatSpansSeveralPolls() {
        CompletableFuture<Long> slow = new CompletableFuture<>();
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own() + DAY), () -> monotonic, () -> List.of(slow));
        assertThat(clock.isTrusted()).isFalse();
        advance(8 * POLL_MS);
        slow.complete(truth());
        assertThat(clock.isTrusted()).isTrue();
        assertThat(clock.millis()).isBetween(truth() - 4 * POLL_MS, truth() + 4 * POLL_MS);
    }

    @Test
    void singleRouterTrustsLocalClock() {
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own()), () -> monotonic, List::of);
        advance(POLL_MS);
        assertThat(clock.isTrusted()).isTrue();
        ahead[0] = DAY;
        advance(POLL_MS);
        assertThat(clock.millis()).isEqualTo(own());
    }

    @Test
    void correctsReadingByHalfTheRoundTrip() {
        CompletableFuture<Long> slow = new CompletableFuture<>();
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own() + DAY), () -> monotonic, () -> List.of(slow));
        clock.poll();
        monotonic += 500;
        long reported = truth();
        monotonic += 500;
        slow.complete(reported);
        assertThat(clock.millis()).isEqualTo(truth());
    }
}
