package io.peerlink.benchmarks.costs;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * What this process has spent outside the measured thread, according to Linux. Elsewhere, every figure is 0.
 *
 * @param bytesWritten passed to write calls
 */
record BackgroundCosts(
        long writerNanos, long collectorNanos, long flushNanos, long compactionNanos, long bytesWritten) {
    private static final Path PROCESS = Path.of("/proc/self");

    /** Returns a thread whose time counts as {@link #writerNanos}. */
    static Executor writerThread() {
        return Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "table-writer");
            thread.setDaemon(true);
            return thread;
        });
    }

    static boolean isAvailable() {
        return Files.exists(PROCESS.resolve("schedstat")) && Files.exists(PROCESS.resolve("io"));
    }

    static BackgroundCosts now() throws IOException {
        if (!isAvailable()) {
            return new BackgroundCosts(0, 0, 0, 0, 0);
        }
        long written = Files.readAllLines(PROCESS.resolve("io")).stream()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                .sum();
        return new BackgroundCosts(
                cpuNanos("table-writer"),
                cpuNanos("VM Thread|GC Thread.*|G1 .*"),
                cpuNanos("rocksdb:high.*"),
                cpuNanos("rocksdb:low.*"),
                written);
    }

    private static long cpuNanos(String threadNames) throws IOException {
        long nanos = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(PROCESS.resolve("task"))) {
            for (Path thread : threads) {
                try {
                    if (Files.readString(thread.resolve("comm")).strip().matches(threadNames)) {
                        nanos += Long.parseLong(
                                Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
                    }
                } catch (NoSuchFileException e) {
                    // A compiler thread has ended.
                }
            }
        }
        return nanos;
    }

    BackgroundCosts minus(BackgroundCosts earlier) {
        return new BackgroundCosts(
                writerNanos - earlier.writerNanos,
                collectorNanos - earlier.collectorNanos,
                flushNanos - earlier.flushNanos,
                compactionNanos - earlier.compactionNanos,
                bytesWritten - earlier.bytesWritten);
    }

    long nanos() {
        return writerNanos + collectorNanos + flushNanos + compactionNanos;
    }
}
