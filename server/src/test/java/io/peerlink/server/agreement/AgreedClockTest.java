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
    private static final long LOOK = 200;

    /** Each clock's offset from the true time. Index 0 is this router. */
    private final long[] ahead = new long[3];
    /** Whether each router responds. */
    private final boolean[] answers = {true, true, true};

    private final List<Long> asked = new ArrayList<>();
    private long monotonic = 77;
    /** How long all machines were suspended, which the monotonic clock does not count. */
    private long slept;

    private AgreedClock clock;

    @BeforeEach
    void start() {
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own()), () -> monotonic, this::ask);
    }

    private long truth() {
        return START + monotonic + slept;
    }

    private long own() {
        return truth() + ahead[0];
    }

    private List<CompletableFuture<Long>> ask() {
        asked.add(monotonic);
        List<CompletableFuture<Long>> told = new ArrayList<>();
        for (int other = 1; other < ahead.length; other++) {
            told.add(
                    answers[other]
                            ? CompletableFuture.completedFuture(truth() + ahead[other])
                            : CompletableFuture.failedFuture(new IllegalStateException("down")));
        }
        return told;
    }

    private void pass(long millis) {
        for (long passed = 0; passed < millis; passed += LOOK) {
            monotonic += LOOK;
            clock.look();
        }
    }

    @Test
    void aClockThatOthersAgreeWithIsFollowed() {
        ahead[0] = 3_000;
        start();
        pass(LOOK);
        assertThat(clock.millis()).isEqualTo(own());
        assertThat(clock.aheadMs()).isEqualTo(3_000);
        // Slew the clock in small steps, as NTP does.
        for (int step = 0; step < 20; step++) {
            ahead[0] -= 100;
            pass(LOOK);
            assertThat(clock.millis()).isEqualTo(own());
        }
    }

    @Test
    void aWrongClockIsNotFollowedForAMoment() {
        pass(LOOK);
        for (long wrong : List.of(DAY, -DAY, 40 * 365 * DAY)) {
            ahead[0] = wrong;
            assertThat(clock.millis()).as("before the next look").isEqualTo(truth());
            pass(3 * AgreedClock.PERIOD_MS);
            assertThat(clock.millis()).isEqualTo(truth());
            assertThat(clock.aheadMs()).isEqualTo(wrong);
        }
        ahead[0] = 0;
        pass(LOOK);
        assertThat(clock.aheadMs()).isZero();
    }

    @Test
    void aRouterThatBeginsWithAWrongClockGoesByTheOthers() {
        ahead[0] = DAY;
        start();
        assertThat(clock.isFit()).isFalse();
        pass(LOOK);
        assertThat(clock.isFit()).isTrue();
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void anothersWrongClockDoesNotCount() {
        ahead[2] = DAY;
        pass(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
        ahead[2] = -DAY;
        pass(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void withOneOtherTheTimeSoFarDecides() {
        pass(LOOK);
        answers[2] = false;
        ahead[0] = DAY;
        pass(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
        ahead[0] = 0;
        pass(AgreedClock.PERIOD_MS);
        ahead[1] = -DAY;
        pass(AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void ofTwoThatNeverAgreedTheEarlierOneCounts() {
        answers[2] = false;
        ahead[1] = -DAY;
        pass(LOOK);
        assertThat(clock.millis()).isEqualTo(truth() - DAY);

        answers[2] = true;
        pass(AgreedClock.RETRY_MS + LOOK);
        assertThat(clock.millis()).as("a third one decides soon").isEqualTo(truth());
    }

    @Test
    void whomNobodyAnswersFollowsItsClockAlsoWhenThatLeaps() {
        answers[1] = false;
        answers[2] = false;
        assertThat(clock.isFit()).isFalse();
        pass(2 * AgreedClock.PATIENCE_MS);
        ahead[0] = -DAY;
        pass(LOOK);
        assertThat(clock.isFit()).as("it goes on serving").isTrue();
        assertThat(clock.millis()).isEqualTo(own());
    }

    @Test
    void afterAllSleptTheirTimeCounts() {
        pass(AgreedClock.PERIOD_MS);
        slept = DAY;
        assertThat(clock.millis()).as("nobody has confirmed it").isEqualTo(truth() - DAY);
        pass(LOOK);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void aLeapThatNobodyConfirmsIsNotFollowed() {
        pass(LOOK);
        answers[1] = false;
        answers[2] = false;
        ahead[0] = DAY;
        pass(3 * AgreedClock.PERIOD_MS);
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void whomNobodyAnswersGoesByItsOwnClockInTheEnd() {
        answers[1] = false;
        answers[2] = false;
        assertThat(clock.isFit()).isFalse();
        pass(AgreedClock.PATIENCE_MS);
        assertThat(clock.isFit()).isFalse();
        assertThat(asked).as("at each look").hasSize((int) (AgreedClock.PATIENCE_MS / LOOK));
        pass(LOOK);
        assertThat(clock.isFit()).isTrue();
        assertThat(clock.millis()).isEqualTo(own());
        int before = asked.size();
        pass(3 * AgreedClock.RETRY_MS);
        assertThat(asked).as("it is in no hurry any more").hasSize(before + 3);
    }

    @Test
    void aRouterThatWaitsLongForTheOthersStillAsksThemBeforeItLeads() {
        ahead[0] = DAY;
        start();
        answers[1] = false;
        answers[2] = false;
        pass(10 * AgreedClock.PATIENCE_MS);
        // The router becomes leader with the vote of a router whose client port is not open yet.
        assertThat(clock.isFit()).isFalse();
        pass(LOOK);
        assertThat(clock.isFit()).isFalse();
        answers[1] = true;
        pass(LOOK);
        assertThat(clock.isFit()).isTrue();
        assertThat(clock.millis()).isEqualTo(truth());
    }

    @Test
    void anAnswerThatTakesManyLooksCounts() {
        CompletableFuture<Long> slow = new CompletableFuture<>();
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own() + DAY), () -> monotonic, () -> List.of(slow));
        assertThat(clock.isFit()).isFalse();
        pass(8 * LOOK);
        slow.complete(truth());
        assertThat(clock.isFit()).isTrue();
        assertThat(clock.millis()).isBetween(truth() - 4 * LOOK, truth() + 4 * LOOK);
    }

    @Test
    void whoIsAloneIsRight() {
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own()), () -> monotonic, List::of);
        pass(LOOK);
        assertThat(clock.isFit()).isTrue();
        ahead[0] = DAY;
        pass(LOOK);
        assertThat(clock.millis()).isEqualTo(own());
    }

    @Test
    void halfOfTheWayIsAdded() {
        CompletableFuture<Long> slow = new CompletableFuture<>();
        clock = new AgreedClock(() -> Instant.ofEpochMilli(own() + DAY), () -> monotonic, () -> List.of(slow));
        clock.look();
        monotonic += 500;
        long told = truth();
        monotonic += 500;
        slow.complete(told);
        assertThat(clock.millis()).isEqualTo(truth());
    }
}
