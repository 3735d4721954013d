package io.peerlink.cli.bench.online;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GcPausesTest {
    @Test
    void findsTheLongestPauseOfAPhaseAndIgnoresConcurrentWork() {
        GcPauses pauses = new GcPauses(Stream.of(
                "[1000ms] GC(0) Pause Young (Allocation Failure) 8M->2M(30M) 3.400ms",
                "[1500ms] GC(1) Pause Full (Allocation Failure) 80M->20M(90M) 120,700ms",
                "[1600ms] GC(2) Concurrent Mark Cycle 900.000ms",
                "INFO a line of the router",
                "[2000ms] GC(3) Y: Pause Mark Start 0.020ms"));
        assertThat(pauses.longestMs(1_000, 2_000)).hasValue(121);
        assertThat(pauses.longestMs(2_000, 3_000)).hasValue(0);
        assertThat(pauses.longestMs(3_000, 4_000)).isEmpty();
    }
}
