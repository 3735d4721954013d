package io.peerlink.server.raft.storage;

import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes directories on a background thread, and shrinks large files in steps with pauses, as RocksDB can for its own files.
 *
 * <p>On a file system that discards freed blocks (ext4 with {@code discard}, as in some cloud images), deleting a 64 MB table at once
 * stalls log syncs for 20 to 35 ms, and a checkpoint has many tables. Small files such as log segments are deleted without pauses. Hundreds
 * of them stall no sync, whereas pauses would keep the file system's journal busy for seconds.
 */
public final class GradualDeletion implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(GradualDeletion.class);
    static final long PIECE_BYTES = 4 << 20;
    /** Limits deletion to about 300 MB/s, which is more than a router writes. */
    private static final long PAUSE_MS = 10;

    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread created = new Thread(task, "deletion");
        created.setDaemon(true);
        return created;
    });

    /** Waits between two deletion steps. */
    interface Pause {
        void take() throws InterruptedException;
    }

    /** Queues an unused directory for deletion. Files that cannot be deleted remain. */
    public void begin(Path directory) {
        thread.execute(() -> delete(directory, () -> Thread.sleep(PAUSE_MS)));
    }

    static void delete(Path directory, Pause pause) {
        try {
            boolean known = reportsLinkCounts(directory);
            for (Path file : files(directory)) {
                // Never truncate a file with other hard links: the open database or a newer checkpoint may use it.
                boolean gradual = known && links(file) == 1 && Files.size(file) > PIECE_BYTES;
                while (gradual && Files.size(file) > PIECE_BYTES) {
                    shorten(file);
                    pause.take();
                }
                Files.delete(file);
                if (gradual) {
                    pause.take();
                }
            }
            CheckpointFiles.delete(directory);
        } catch (InterruptedException | ClosedByInterruptException e) {
            LOGGER.debug("{} will be deleted at the next start", directory);
        } catch (IOException | RuntimeException e) {
            LOGGER.warn("failed to delete {}; it will be deleted at the next start", directory, e);
        }
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.filter(Files::isRegularFile)
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    /** Returns true if the file system reports link counts. Some, such as network shares, always report 1. */
    private static boolean reportsLinkCounts(Path directory) {
        try {
            Path file = Files.createFile(directory.resolve("one-name"));
            return links(Files.createLink(directory.resolve("another-name"), file)) == 2;
        } catch (IOException | UnsupportedOperationException e) {
            LOGGER.debug("cannot count hard links in {}; deleting files in one step", directory, e);
            return false;
        }
    }

    private static int links(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:nlink");
    }

    private static void shorten(Path file) throws IOException {
        try (FileChannel content = FileChannel.open(file, StandardOpenOption.WRITE)) {
            content.truncate(content.size() - PIECE_BYTES);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
