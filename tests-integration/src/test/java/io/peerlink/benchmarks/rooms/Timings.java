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
        addNanos(System.nanoTime() - start);
    }

    synchronized void addNanos(long duration) {
        nanos.add(duration);
    }

    synchronized int count() {
        return nanos.size();
    }

    Timings addFor(Duration duration, Runnable call) {
        for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() - end < 0; ) {
            add(call);
        }
        return this;
    }

    synchronized double ms(double quantile) {
        return nanos.stream().sorted().toList().get((int) (quantile * (nanos.size() - 1))) / 1e6;
    }
}
