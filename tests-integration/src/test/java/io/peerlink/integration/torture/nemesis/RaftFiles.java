package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalRouter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Looks into Ratis' directories in a router's data. It reads only names, because files can be deleted concurrently. */
final class RaftFiles {
    private RaftFiles() {}

    /** Returns the directory with this name, such as {@code sm} for the checkpoints, if it exists. */
    static Optional<Path> directory(LocalRouter router, String name) {
        try (Stream<Path> groups = Files.list(router.data().resolve("raft"))) {
            return groups.map(group -> group.resolve(name))
                    .filter(Files::isDirectory)
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the log of " + router.id(), e);
        }
    }

    static Set<Path> list(LocalRouter router, String name) {
        Set<Path> found = new HashSet<>();
        directory(router, name).ifPresent(directory -> {
            try (Stream<Path> files = Files.list(directory)) {
                files.forEach(found::add);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot list " + directory, e);
            }
        });
        return found;
    }

    /**
     * Lists the directories in which Ratis assembles a received checkpoint. Ratis also moves old checkpoints there before it deletes them.
     */
    static Set<Path> receiving(LocalRouter router) {
        Set<Path> found = list(router, "tmp");
        found.removeIf(path -> !path.getFileName().toString().startsWith("snapshot-"));
        return found;
    }
}
