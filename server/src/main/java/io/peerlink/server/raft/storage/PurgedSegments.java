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
 * Takes the work out of Ratis' purges. Ratis deletes the oldest files of the log, all at once, on the thread that
 * writes the log. After full load these are several hundred, and everybody waited for them for 100 ms and more. So they get a second
 * name first: Ratis then only takes names away, and the files go on another thread. One thread at a time.
 */
// Ratis workaround: blocking-purge
public final class PurgedSegments {
    private static final Logger LOGGER = LoggerFactory.getLogger(PurgedSegments.class);

    private final StoredLog log;
    /** Has the second names. */
    private @Nullable Path place;

    private long heldBelow;

    public PurgedSegments(StoredLog log) {
        this.log = log;
    }

    /**
     * To be called before a purge.
     *
     * @param index what ends below this entry is about to be purged
     * @param parent gets a directory with the second names; on the same file system
     */
    public void hold(long index, Path parent) {
        try {
            heldBelow = index;
            for (Path segment : log.segmentsBelow(index)) {
                if (place == null) {
                    place = Files.createDirectory(parent.resolve("log-below-" + index));
                }
                link(segment, place);
            }
        } catch (IOException | RuntimeException e) {
            // No reason to skip the purge.
            LOGGER.debug("cannot link log segments; Ratis will delete them during the purge", e);
        }
    }

    private static void link(Path segment, Path place) throws IOException {
        try {
            Files.createLink(place.resolve(segment.getFileName()), segment);
        } catch (NoSuchFileException e) {
            // Purged already, with a checkpoint that another router sent.
        } catch (FileAlreadyExistsException e) {
            // Held since an earlier purge.
        }
    }

    /** Hands over what was held, once the log has it no more. */
    public void release(Consumer<Path> deletion) {
        Path released = place;
        if (released != null && log.segmentsBelow(heldBelow).isEmpty()) {
            place = null;
            deletion.accept(released);
        }
    }
}
