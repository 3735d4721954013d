package io.peerlink.benchmarks.rooms;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The durations of repeated calls. */
final class Timings {
    private final List<Long> nanos = new ArrayList<>();

    void add(Runnable call) {
        long start = System.nanoTime();
        call.run();
        nanos.add(System.nanoTime() - start);
    }

    Timings addFor(Duration duration, Runnable call) {
        for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() - end < 0; ) {
            add(call);
        }
        return this;
    }

    double ms(double quantile) {
        return nanos.stream().sorted().toList().get((int) (quantile * (nanos.size() - 1))) / 1e6;
    }
}
