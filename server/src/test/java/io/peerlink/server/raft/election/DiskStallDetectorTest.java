package io.peerlink.server.raft.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class DiskStallDetectorTest {
    private final AtomicInteger handedOver = new AtomicInteger();
    private DiskStallDetector.Log log = new DiskStallDetector.Log(true, 10, 10);
    private long nanos;
    private final DiskStallDetector watch = new DiskStallDetector(() -> log, handedOver::incrementAndGet, () -> nanos);

    private int lookFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            watch.run();
        }
        return handedOver.getAndSet(0);
    }

    @Test
    void aLeaderWhoseDiskTakesNothingHandsOver() {
        assertThat(lookFor(10)).as("idle").isZero();
        log = new DiskStallDetector.Log(true, 11, 10);
        assertThat(lookFor(2)).as("a slow sync").isZero();
        assertThat(lookFor(2)).isOne();
        assertThat(lookFor(9)).as("again and again, as long as it leads").isEqualTo(3);
    }

    /** The router is elected before the first check, and its log is empty. */
    @Test
    void aNewClusterIsGivenTheSameTime() {
        nanos = Duration.ofHours(1).toNanos();
        log = new DiskStallDetector.Log(true, 0, -1);
        assertThat(lookFor(3)).isZero();
        assertThat(lookFor(1)).isOne();
    }

    @Test
    void whoMovesOnOrFollowsDoesNot() {
        for (int entry = 11; entry < 20; entry++) {
            log = new DiskStallDetector.Log(true, entry + 5, entry);
            assertThat(lookFor(2)).isZero();
        }
        log = new DiskStallDetector.Log(false, 30, 20);
        assertThat(lookFor(10)).isZero();
    }
}
