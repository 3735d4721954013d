package io.peerlink.server.backup;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.StartRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a new community from one whose data is moved, deleted or not mounted. To its members, that would look like the loss of everything. */
public final class EmptyCommunity {
    private EmptyCommunity() {}

    /** @throws StartRefusedException if the router would create a community, although the other configured paths show that it is not new */
    public static void refuseUnlessNew(ServerConfig config, DataDirectory data) {
        if (!config.hasCommunity() || !data.isFresh() || data.owner().joined()) {
            return;
        }
        Optional<Path> missing = Stream.of(
                        config.access().operatorsFile(), config.backups().dir())
                .flatMap(Optional::stream)
                .filter(Files::notExists)
                .findFirst();
        if (missing.isPresent()) {
            throw new StartRefusedException(
                    config.dataDir() + " has no data and " + missing.get()
                            + " does not exist, so the community may have moved",
                    "correct data-dir, access.operators-file and backups.dir; data-dir = ${config-dir}/data follows"
                            + " the configuration file. For a new community, create " + missing.get());
        }
        // One of several routers gets its data from the others.
        if (config.routers().size() == 1) {
            config.backups().dir().ifPresent(directory -> refuseIfBackedUp(config, directory));
        }
    }

    private static void refuseIfBackedUp(ServerConfig config, Path directory) {
        BackupStore store = new BackupStore(directory, config);
        List<Path> backups;
        try {
            backups = store.times().stream().map(store::pathOf).toList();
        } catch (IOException e) {
            throw new StartRefusedException(
                    "cannot look for backups of this community: " + e, "correct backups.dir, or its permissions");
        }
        if (!backups.isEmpty()) {
            throw new StartRefusedException(
                    config.dataDir() + " has no data, but this community has the backup " + backups.getFirst(),
                    "correct data-dir or mount its disk, or restore that backup: peerlink cluster help restore."
                            + " For a new community, move the backups out of " + directory);
        }
    }
}
