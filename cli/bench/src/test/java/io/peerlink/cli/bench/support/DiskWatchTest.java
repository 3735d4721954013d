package io.peerlink.cli.bench.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskWatchTest {
    private static final long MS = 1_000_000;
    /** One day in the future, so that real stalls during the test are excluded. */
    private static final long LATER = 86_400_000_000_000L;

    @Test
    void reportsTheLongestStallSinceAGivenTime(@TempDir Path directory) throws Exception {
        try (DiskWatch watch = new DiskWatch(directory)) {
            long start = System.nanoTime() + LATER;
            watch.recordSync(start, start + 300 * MS);
            watch.recordSync(start + 400 * MS, start + 450 * MS);
            watch.recordSync(start + 500 * MS, start + 505 * MS);

            assertThat(watch.longestMs(start)).isEqualTo(300);
            assertThat(watch.longestMs(start + 350 * MS)).isEqualTo(50);
            assertThat(watch.longestMs(start + 450 * MS))
                    .as("too short to count as a stall")
                    .isZero();
        }
        try (var left = Files.list(directory)) {
            assertThat(left).isEmpty();
        }
    }
}
