package io.peerlink.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What Linux has counted for some processes. The JIT compilers are left out, because their work does not depend on the messages.
 *
 * @param switchesByThread context switches, by the thread's directory in {@code /proc}
 * @param writtenBytes the bytes that the processes have caused to be written to the disk
 */
record ProcessCounters(long cpuMicros, Map<Path, Long> switchesByThread, long writtenBytes) {
    /** {@code /proc/PID/stat} counts in ticks of 10 ms. */
    private static final long TICK_MICROS = 10_000;

    /** The position of the user time after the command's name. The system time follows it. */
    private static final int USER_TIME = 11;

    static ProcessCounters of(List<Long> pids) throws IOException {
        long cpuMicros = 0;
        long writtenBytes = 0;
        Map<Path, Long> switches = new HashMap<>();
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            cpuMicros += cpuMicros(process);
            writtenBytes += sum(process.resolve("io"), "write_bytes:");
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
                for (Path thread : threads) {
                    try {
                        if (Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
                            cpuMicros -= cpuMicros(thread);
                        } else {
                            switches.put(
                                    thread,
                                    sum(
                                            thread.resolve("status"),
                                            "voluntary_ctxt_switches:",
                                            "nonvoluntary_ctxt_switches:"));
                        }
                    } catch (IOException e) {
                        if (Files.exists(thread)) {
                            throw e;
                        }
                    }
                }
            }
        }
        return new ProcessCounters(cpuMicros, switches, writtenBytes);
    }

    /** Returns the context switches since an earlier sample, without those of threads that have ended. */
    long switchesSince(ProcessCounters before) {
        return switchesByThread.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.switchesByThread.getOrDefault(thread.getKey(), 0L))
                .sum();
    }

    private static long cpuMicros(Path task) throws IOException {
        String stat = Files.readString(task.resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[USER_TIME + 1])) * TICK_MICROS;
    }

    private static long sum(Path file, String... names) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> Arrays.stream(names).anyMatch(line::startsWith))
                .mapToLong(line ->
                        Long.parseLong(line.substring(line.indexOf(':') + 1).strip()))
                .sum();
    }
}
