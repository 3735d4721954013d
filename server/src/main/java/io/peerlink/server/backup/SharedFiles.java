package io.peerlink.server.backup;

import io.peerlink.statemachine.snapshot.Checkpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hard-links the table files that an earlier backup already has. It never links the router's own files. */
final class SharedFiles {
    private static final Logger LOGGER = LoggerFactory.getLogger(SharedFiles.class);

    private SharedFiles() {}

    /**
     * Links what it can into the target, and returns those files. It compares each with the checkpoint's, so a new backup inherits no damage.
     *
     * @param earlier complete backups, newest first
     */
    static Set<Checkpoint.Content> link(Checkpoint checkpoint, List<Path> earlier, Path target) throws IOException {
        Set<Checkpoint.Content> untried = new HashSet<>(checkpoint.tables());
        Set<Checkpoint.Content> linked = new HashSet<>();
        for (Path backup : earlier) {
            for (Checkpoint.Content file : filesOf(backup)) {
                String name = file.name();
                if (untried.remove(file)
                        && linkIfEqual(
                                backup.resolve(name), checkpoint.directory().resolve(name), target.resolve(name))) {
                    linked.add(file);
                }
            }
        }
        return linked;
    }

    private static List<Checkpoint.Content> filesOf(Path backup) {
        try {
            return BackupDirectory.read(backup).files();
        } catch (RestoreException e) {
            LOGGER.debug("sharing no files with {}", backup, e);
            return List.of();
        }
    }

    private static boolean linkIfEqual(Path existing, Path original, Path link) throws IOException {
        try {
            // A backup that holds a symbolic link would not restore alone.
            if (Files.isRegularFile(Files.createLink(link, existing), LinkOption.NOFOLLOW_LINKS)
                    && Files.mismatch(link, original) < 0) {
                return true;
            }
            LOGGER.warn(
                    "{} is damaged, and so is every backup that shares it; the new backup gets its own copy", existing);
        } catch (IOException | UnsupportedOperationException e) {
            LOGGER.debug("cannot link {}; copying it instead", existing, e);
        }
        Files.deleteIfExists(link);
        return false;
    }
}
