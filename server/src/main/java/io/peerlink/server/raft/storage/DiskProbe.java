package io.peerlink.server.raft.storage;

import io.peerlink.server.disk.Descriptors;
import io.peerlink.server.raft.FatalFault;
import io.peerlink.server.raft.Halt;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a failed disk while the log is idle. A follower that fails to store a checkpoint chunk only reports the error to the leader,
 * which resends it forever. If the log was not flushed since the last run, this class therefore writes and syncs one block of a small file.
 * It overwrites the same block, which needs no additional space.
 *
 * <p>Run it periodically on a dedicated thread, because a failing disk can block a sync for minutes.
 */
// Ratis workaround: unnoticed-disk-fault
public final class DiskProbe implements Runnable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DiskProbe.class);
    private static final int BLOCK_BYTES = 4096;

    private final Path file;
    private final LongSupplier flushIndex;
    private final Halt halt;
    /** The flush index at the last run. Confined to the probe's thread. */
    private long flushed = Long.MIN_VALUE;

    /**
     * @param file a file on the monitored disk that only this probe uses
     * @param flushIndex supplies the log's flush index; an exception counts as no progress
     */
    public DiskProbe(Path file, LongSupplier flushIndex, Halt halt) {
        this.file = file;
        this.flushIndex = flushIndex;
        this.halt = halt;
    }

    @Override
    public void run() {
        try {
            long before = flushed;
            flushed = lastFlushed();
            if (flushed == before) {
                sync();
            }
        } catch (IOException e) {
            // Only the opening throws this type, so a failed write or sync always halts.
            if (e instanceof FileSystemException && Descriptors.isShortage(e)) {
                LOGGER.warn("cannot probe the disk, because no file descriptor is free; {}", Descriptors.HINT);
            } else {
                halt.halt(FatalFault.LOG_NOT_WRITTEN, "failed to sync " + file + ": " + e, e);
            }
        }
    }

    private long lastFlushed() {
        try {
            return flushIndex.getAsLong();
        } catch (RuntimeException e) {
            // ClosedLogWatch handles a closed log. The disk can be probed regardless.
            LOGGER.debug("no flush index", e);
            return Long.MIN_VALUE;
        }
    }

    /** Reopens the file each time, which also detects a disk that has become read-only. */
    private void sync() throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
            channel.force(false);
        }
    }
}
