package io.peerlink.server.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IdlePingsTest {
    @ParameterizedTest
    @CsvSource({"999, 25, 0", "1000, 25, 10000", "2000, 25, 20000", "1000000, 25, 25000", "9000, 5, 5000", "9000, 0, 0"
    })
    void intervalsSpreadOverTheFifthBelowTheirLimit(int sessions, int settingSeconds, int limitMs) {
        Random random = new Random(1);

        IntSummaryStatistics intervals = IntStream.range(0, 200)
                .map(any -> IdlePings.intervalMs(sessions, Duration.ofSeconds(settingSeconds), random))
                .summaryStatistics();

        assertThat(intervals.getMin()).isBetween(limitMs * 80 / 100, limitMs * 82 / 100);
        assertThat(intervals.getMax()).isBetween(limitMs * 98 / 100, limitMs);
    }
}
