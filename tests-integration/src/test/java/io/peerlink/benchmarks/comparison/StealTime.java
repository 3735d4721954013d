package io.peerlink.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the CPU time that a hypervisor withholds. More than a few per cent of a core makes a figure unreliable. */
final class StealTime {
    private static final Path STATISTICS = Path.of("/proc/stat");
    private static final int STEAL_COLUMN = 8;

    private long ticks = read();
    private long nanos = System.nanoTime();

    /** Returns the steal time since the last call, as a percentage of one core. It is always 0 on other systems than Linux. */
    long percent() {
        long ticksBefore = ticks;
        long nanosBefore = nanos;
        ticks = read();
        nanos = System.nanoTime();
        // /proc/stat counts in ticks of 10 ms.
        return Math.round((ticks - ticksBefore) * 1e9 / Math.max(1, nanos - nanosBefore));
    }

    private static long read() {
        try {
            return Long.parseLong(Files.readAllLines(STATISTICS).get(0).split(" +", -1)[STEAL_COLUMN]);
        } catch (IOException e) {
            return 0;
        }
    }
}
