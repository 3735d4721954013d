package io.peerlink.integration.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.soak.load.Census;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Judges synthetic runs of 45 minutes, each of which creates 100 peers per minute. */
final class GrowthTest {
    private static final Gauge.Series PEERS = Gauge.ROWS.of("PEERS");
    private static final Gauge.Series TOKENS = Gauge.ROWS.of("TOKENS");

    @Test
    void rowsThatAreKeptForGoodMayGrow() {
        assertThat(leaks(PEERS, minute -> 100 * minute)).isFalse();
    }

    @Test
    void theyMayNotGrowFaster() {
        assertThat(leaks(PEERS, minute -> 110 * minute)).isTrue();
    }

    @Test
    void otherRowsMayNotGrow() {
        assertThat(leaks(TOKENS, minute -> 10 * minute)).isTrue();
    }

    @Test
    void aSawtoothIsNoLeakAndHidesNone() {
        assertThat(leaks(TOKENS, minute -> 5_000 * (minute % 7))).isFalse();
        assertThat(leaks(TOKENS, minute -> 5_000 * (minute % 7) + 10 * minute)).isTrue();
    }

    @Test
    void aBriefDropInTheFilesIsNoLeakAndHidesNone() {
        Gauge.Series files = Gauge.FILES.series();
        assertThat(leaks(files, minute -> minute == 12 ? 450 : 850)).isFalse();
        assertThat(leaks(files, minute -> (minute == 40 ? 450 : 850) + 10 * minute))
                .isTrue();
    }

    @Test
    void growthDuringTheWarmUpIsNoLeak() {
        assertThat(leaks(TOKENS, minute -> 1_000 * Math.min(minute, 9))).isFalse();
    }

    private static boolean leaks(Gauge.Series series, LongUnaryOperator valueByMinute) {
        List<Sample> samples = LongStream.rangeClosed(1, 45)
                .mapToObj(minute -> new Sample(
                        Map.of(Census.Item.PEER, 100 * minute), Map.of(series, valueByMinute.applyAsLong(minute))))
                .toList();
        return Growth.of(samples).get(0).isLeak();
    }
}
