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
 * Deletes directories with large files in pieces, with pauses, on a thread of its own. Where the file system tells the disk of freed blocks (ext4
 * with {@code discard}, as some cloud images have it), a table of 64 MB that goes at once holds up the syncs of the log for 20 to 35 ms, and
 * a checkpoint has many. RocksDB can do the same with its own. Small files, as of the log, go without pauses:
 * hundreds of them hold up no sync, while with pauses between them they keep the file system's journal busy for seconds.
 */
public final class GradualDeletion implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(GradualDeletion.class);
    static final long PIECE_BYTES = 4 << 20;
    /** With the pieces above some 300 MB a second: more than a router writes. */
    private static final long PAUSE_MS = 10;

    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread created = new Thread(task, "deletion");
        created.setDaemon(true);
        return created;
    });

    /** Waits between two pieces. */
    interface Pause {
        void take() throws InterruptedException;
    }

    /** Deletes a directory of which nobody else knows any more, after those before it. What cannot be deleted stays. */
    public void begin(Path directory) {
        thread.execute(() -> delete(directory, () -> Thread.sleep(PAUSE_MS)));
    }

    static void delete(Path directory, Pause pause) {
        try {
            boolean known = knowsLinks(directory);
            for (Path file : files(directory)) {
                // One with other names stays whole: the open database, or a newer checkpoint, may use it.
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

    /** Some file systems, such as mounted shares, count one name of every file. */
    private static boolean knowsLinks(Path directory) {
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
