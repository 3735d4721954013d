package io.peerlink.integration.soak;

import java.util.List;
import java.util.function.ToLongBiFunction;

/**
 * The change of one series during a run. Buffers, logs and tables rise and fall, so the run compares the levels of two periods. It
 * divides its samples into fifths, skips the first as the warm-up, and compares the second with the last.
 *
 * @param early the level in the second fifth
 * @param late the level in the last fifth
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
                        level(early, series, Sample::value),
                        level(late, series, Sample::value),
                        level(late, series, Sample::excess) - level(early, series, Sample::excess)))
                .toList();
    }

    /** Returns a period's lowest value. For files it returns the median, because the samples can miss their brief drops. */
    private static long level(List<Sample> samples, Gauge.Series series, ToLongBiFunction<Sample, Gauge.Series> value) {
        long[] sorted = samples.stream()
                .mapToLong(sample -> value.applyAsLong(sample, series))
                .sorted()
                .toArray();
        return sorted[series.gauge() == Gauge.FILES ? sorted.length / 2 : 0];
    }

    boolean isLeak() {
        return unexplained > series.gauge().noise();
    }
}
