package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.support.RouterUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** Adds up the samples of one router over a phase, across restarts of its process. Thread-safe. */
final class UsageMeter {
    /** The CPU time and the peak resident memory in a phase. The memory is empty without /proc, or if the router did not run. */
    record Usage(long cpuMs, OptionalLong residentMb) {}

    private final Map<Long, Long> cpuMsByPid = new HashMap<>();
    private long reportedCpuMs;
    private OptionalLong peakMb = OptionalLong.empty();

    synchronized void add(RouterUsage sample) {
        if (sample.pid() != 0) {
            cpuMsByPid.merge(sample.pid(), sample.cpuMs(), Math::max);
            if (sample.residentMb().orElse(0) > peakMb.orElse(0)) {
                peakMb = sample.residentMb();
            }
        }
    }

    /** Returns the usage since the previous call. */
    synchronized Usage take() {
        long cpuMs = cpuMsByPid.values().stream().mapToLong(Long::longValue).sum();
        Usage usage = new Usage(cpuMs - reportedCpuMs, peakMb);
        reportedCpuMs = cpuMs;
        peakMb = OptionalLong.empty();
        return usage;
    }
}
