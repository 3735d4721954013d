package io.peerlink.server.raft.storage;

import io.peerlink.server.disk.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The newest purge that this router has finished. A purge ends with a checkpoint in which it is still pending, so a restart could not tell
 * without this record. Thread-safe.
 */
public final class FinishedPurge {
    private final Path directory;
    private final Path file;
    private volatile long index;
    private long receivedCheckpoints;

    public FinishedPurge(Path dataDirectory) {
        this.directory = dataDirectory;
        this.file = dataDirectory.resolve("finished-purge");
        this.index = read(file);
    }

    /** Without a valid record, the router only repeats a purge. */
    private static long read(Path file) {
        try {
            ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
            return content.remaining() == 2 * Long.BYTES && content.getLong(0) == ~content.getLong(Long.BYTES)
                    ? content.getLong(0)
                    : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns the log index of the purge's request, or 0. */
    public long index() {
        return index;
    }

    /** Returns how often {@link #forget} has been called. */
    public synchronized long receivedCheckpoints() {
        return receivedCheckpoints;
    }

    /** Records a purge, unless {@link #receivedCheckpoints} has changed since it began. */
    public synchronized void record(long purge, long receivedAtStart) {
        if (receivedAtStart == receivedCheckpoints) {
            try {
                DurableFiles.replace(
                        file,
                        ByteBuffer.allocate(2 * Long.BYTES)
                                .putLong(purge)
                                .putLong(~purge)
                                .flip(),
                        ".tmp");
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write " + file, e);
            }
            index = purge;
        }
    }

    /** Call it before another router's checkpoint is installed, because that router may not have purged its files. */
    public synchronized void forget() {
        receivedCheckpoints++;
        index = 0;
        try {
            if (Files.deleteIfExists(file)) {
                DurableFiles.syncDirectory(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + file, e);
        }
    }
}
