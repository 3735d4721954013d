package io.peerlink.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The metrics of the JVM, the process and the data disk. */
final class ProcessMeters implements AutoCloseable {
    private static final Path OWN_STATUS = Path.of("/proc/self/status");

    private final JvmGcMetrics collections = new JvmGcMetrics();

    ProcessMeters(MeterRegistry registry, Path dataDirectory) {
        collections.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        Gauge.builder("peerlink.resident.bytes", ProcessMeters::residentBytes)
                .description("Resident memory of the process; 0 if /proc is not available")
                .register(registry);
        File disk = dataDirectory.toFile();
        Gauge.builder("peerlink.disk.free.bytes", disk::getUsableSpace)
                .description("Free space on the file system of data-dir")
                .register(registry);
        Gauge.builder("peerlink.disk.total.bytes", disk::getTotalSpace)
                .description("Total size of the file system of data-dir")
                .register(registry);
    }

    /** Returns the resident memory of the process, or 0 if it is unknown. */
    static long residentBytes() {
        try (Stream<String> lines = Files.lines(OWN_STATUS)) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        collections.close();
    }
}
