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

    private int transfersWithin(int seconds) {
        for (int i = 0; i < seconds; i++) {
            nanos += Duration.ofSeconds(1).toNanos();
            watch.run();
        }
        return handedOver.getAndSet(0);
    }

    @Test
    void leaderWithStalledDiskTransfersLeadership() {
        assertThat(transfersWithin(10)).as("idle").isZero();
        log = new DiskStallDetector.Log(true, 11, 10);
        assertThat(transfersWithin(2)).as("a slow sync").isZero();
        assertThat(transfersWithin(2)).isOne();
        assertThat(transfersWithin(9)).as("it retries while it is the leader").isEqualTo(3);
    }

    /** The router is elected before the first check, and its log is empty. */
    @Test
    void leaderWithEmptyLogGetsFullTimeout() {
        nanos = Duration.ofHours(1).toNanos();
        log = new DiskStallDetector.Log(true, 0, -1);
        assertThat(transfersWithin(3)).isZero();
        assertThat(transfersWithin(1)).isOne();
    }

    @Test
    void progressingLeaderOrFollowerDoesNotTransfer() {
        for (int entry = 11; entry < 20; entry++) {
            log = new DiskStallDetector.Log(true, entry + 5, entry);
            assertThat(transfersWithin(2)).isZero();
        }
        log = new DiskStallDetector.Log(false, 30, 20);
        assertThat(transfersWithin(10)).isZero();
    }
}
