package io.peerlink.integration.soak;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The change of one series during a run. Buffers, logs and tables rise and fall, so the run compares the lowest values of two periods. It
 * divides its samples into fifths, skips the first as the warm-up, and compares the second with the last.
 *
 * @param early the lowest value in the second fifth
 * @param late the lowest value in the last fifth
 * @param unexplained the growth between them that {@link KeptForGood} does not allow
 */
record Growth(Gauge.Series series, long early, long late, long unexplained) {
    static final int PERIODS = 5;

    /** Returns the growth of every series in one router's samples, which are in the order of time. */
    static List<Growth> of(List<Sample> samples) {
        int length = samples.size() / PERIODS;
        List<Sample> early = samples.subList(length, 2 * length);
        List<Sample> late = samples.subList(samples.size() - length, samples.size());
        return samples.stream()
                .flatMap(sample -> sample.values().keySet().stream())
                .distinct()
                .sorted()
                .map(series -> new Growth(
                        series,
                        lowest(early, sample -> sample.value(series)),
                        lowest(late, sample -> sample.value(series)),
                        lowest(late, sample -> sample.excess(series)) - lowest(early, sample -> sample.excess(series))))
                .toList();
    }

    private static long lowest(List<Sample> samples, ToLongFunction<Sample> value) {
        return samples.stream().mapToLong(value).min().orElseThrow();
    }

    boolean isLeak() {
        return unexplained > series.gauge().noise();
    }
}
