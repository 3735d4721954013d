package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.LogUnavailableException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskProbeTest {
    /** Every write to this device fails. */
    private static final Path FULL_DISK = Path.of("/dev/full");

    private final List<String> halts = new ArrayList<>();

    @TempDir
    private Path disk;

    private DiskProbe probe(Path file, LongSupplier flushIndex) {
        return new DiskProbe(file, flushIndex, (fault, reason, cause) -> halts.add(fault + ": " + reason));
    }

    @Test
    void haltsIfDiskFailsWhileLogIsIdle() {
        DiskProbe probe = probe(FULL_DISK, () -> 7);
        probe.run();
        assertThat(halts).isEmpty();
        probe.run();
        assertThat(halts).singleElement().asString().startsWith("LOG_NOT_WRITTEN: failed to sync /dev/full");
    }

    @Test
    void skipsProbeWhileLogIsFlushing() {
        AtomicLong flushed = new AtomicLong();
        DiskProbe probe = probe(FULL_DISK, flushed::incrementAndGet);
        probe.run();
        probe.run();
        probe.run();
        assertThat(halts).isEmpty();
    }

    @Test
    void probesDiskEvenIfLogIsUnavailable() {
        probe(FULL_DISK, () -> {
                    throw new LogUnavailableException("no such group");
                })
                .run();
        assertThat(halts).hasSize(1);
    }

    @Test
    void overwritesTheSameBlock() {
        DiskProbe probe = probe(disk.resolve("disk.probe"), () -> 7);
        probe.run();
        probe.run();
        probe.run();
        assertThat(halts).isEmpty();
        assertThat(disk.resolve("disk.probe")).hasSize(4096);
    }

    @Test
    void haltsIfDirectoryIsMissing() {
        DiskProbe probe = probe(disk.resolve("gone").resolve("disk.probe"), () -> 7);
        probe.run();
        probe.run();
        assertThat(halts).hasSize(1);
    }
}
