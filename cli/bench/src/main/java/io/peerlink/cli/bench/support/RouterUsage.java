package io.peerlink.cli.bench.support;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A sample of a router process's CPU and memory usage, read from the operating system.
 *
 * @param id the router's id
 * @param pid the process id; 0 if the process exited or was restarted
 * @param cpuMs CPU time since the process started, in milliseconds
 * @param residentMb resident memory in megabytes; empty without /proc
 */
public record RouterUsage(String id, long pid, long cpuMs, OptionalLong residentMb) {
    public static RouterUsage of(LocalRouter router) {
        long pid = router.pid();
        long cpu = ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .map(Duration::toMillis)
                .orElse(0L);
        return new RouterUsage(router.id(), router.isRunning() ? pid : 0, cpu, resident(pid));
    }

    private static OptionalLong resident(long pid) {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(pid), "status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024 / 1_000_000)
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return OptionalLong.empty();
        }
    }

    /** Returns this sample with the CPU time since {@code before}. */
    public RouterUsage since(RouterUsage before) {
        boolean same = pid != 0 && pid == before.pid;
        return new RouterUsage(id, same ? pid : 0, same ? cpuMs - before.cpuMs : 0, residentMb);
    }

    /** Returns true if the router ran throughout the measurement. Two routers alone would give a misleadingly high rate. */
    public boolean ranThroughout() {
        return pid != 0;
    }
}
