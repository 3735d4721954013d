package io.peerlink.server.raft.storage;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the cost of a log purge off the log writer's thread. Ratis deletes all purged segments at once on that thread. After heavy load
 * there are several hundred, which stalled all writes for 100 ms or more. This class hard-links the segments first, so Ratis only removes
 * directory entries, and another thread frees the data. Not thread-safe.
 */
// Ratis workaround: blocking-purge
public final class PurgedSegments {
    private static final Logger LOGGER = LoggerFactory.getLogger(PurgedSegments.class);

    private final StoredLog log;
    /** The directory that holds the links. */
    private @Nullable Path linkDirectory;

    private long heldBelow;

    public PurgedSegments(StoredLog log) {
        this.log = log;
    }

    /**
     * Links the segments that are about to be purged. Call it before a purge.
     *
     * @param index segments that end below this index will be purged
     * @param parent the directory in which to create the links' directory; must be on the same file system
     */
    public void hold(long index, Path parent) {
        try {
            heldBelow = index;
            for (Path segment : log.segmentsBelow(index)) {
                if (linkDirectory == null) {
                    linkDirectory = Files.createDirectory(parent.resolve("log-below-" + index));
                }
                link(segment, linkDirectory);
            }
        } catch (IOException | RuntimeException e) {
            // The purge can proceed without the links.
            LOGGER.debug("cannot link log segments; Ratis will delete them during the purge", e);
        }
    }

    private static void link(Path segment, Path linkDirectory) throws IOException {
        try {
            Files.createLink(linkDirectory.resolve(segment.getFileName()), segment);
        } catch (NoSuchFileException e) {
            // Installing a checkpoint from another router has already purged it.
        } catch (FileAlreadyExistsException e) {
            // An earlier purge already linked it.
        }
    }

    /** Passes the links' directory to {@code deletion} once Ratis has purged the segments. */
    public void release(Consumer<Path> deletion) {
        Path released = linkDirectory;
        if (released != null && log.segmentsBelow(heldBelow).isEmpty()) {
            linkDirectory = null;
            deletion.accept(released);
        }
    }
}
