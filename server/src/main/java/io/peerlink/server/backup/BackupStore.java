package io.peerlink.server.backup;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.disk.DurableFiles;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directory of a cluster's scheduled backups, which several routers may share. A backup gets its name {@code CLUSTER-TIME} only
 * when it is complete and verified, and loses it before it is deleted. Entries with other names are never touched.
 *
 * <p>A cluster that lost its data keeps its id, so the directory can hold backups of several histories. The epoch in a backup's tables
 * tells them apart.
 */
public final class BackupStore {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path directory;
    private final ServerConfig config;
    private final String prefix;

    /** Holds this router's backup while it is written or deleted. */
    private final Path partial;

    /** Caches the epochs of the listed backups, because reading one opens its database. */
    private final Map<Instant, Long> epochs = new HashMap<>();

    /**
     * The times of the complete backups, newest first.
     *
     * @param foreign those of another history, and those whose history cannot be read
     */
    record Listing(List<Instant> own, List<Instant> foreign) {}

    public BackupStore(Path directory, ServerConfig config) {
        this.directory = directory;
        this.config = config;
        this.prefix = config.clusterId() + "-";
        this.partial = partialOf(config.routerId());
    }

    private Path partialOf(String routerId) {
        return directory.resolve(prefix + routerId + ".partial");
    }

    /** Returns true if another router has changed its unfinished backup within this distance of the time. */
    boolean isAnotherInProgress(Instant time, Duration distance) {
        return config.routers().stream()
                .map(router -> partialOf(router.id()))
                .filter(other -> !other.equals(partial))
                // This is 0 if the directory does not exist.
                .map(other -> Instant.ofEpochMilli(other.toFile().lastModified()))
                .anyMatch(changed -> Duration.between(changed, time).abs().compareTo(distance) < 0);
    }

    Listing list(long epoch) throws IOException {
        List<Instant> times = times();
        epochs.keySet().retainAll(Set.copyOf(times));
        Listing listing = new Listing(new ArrayList<>(), new ArrayList<>());
        for (Instant time : times) {
            if (hasEpoch(time, epoch)) {
                listing.own().add(time);
            } else if (BackupDirectory.isComplete(pathOf(time))) {
                // Otherwise another router has just pruned it.
                listing.foreign().add(time);
            }
        }
        return listing;
    }

    private boolean hasEpoch(Instant time, long epoch) {
        try {
            return epochs.computeIfAbsent(time, absent -> StateMachine.epochOf(pathOf(time))) == epoch;
        } catch (StoreException e) {
            return false;
        }
    }

    /** Deletes what this router left behind if it stopped during a backup. */
    void deletePartial() {
        CheckpointFiles.delete(partial);
    }

    /** Returns true if the directory is on the file system of the router's data. A bind mount does not make it another one. */
    public boolean sharesDataDisk() throws IOException {
        return Files.exists(config.dataDir())
                && Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(config.dataDir(), "unix:dev"));
    }

    /** Returns the times of the complete backups of all histories, newest first. */
    public List<Instant> times() throws IOException {
        if (!Files.isDirectory(directory)) {
            // Creating it could hide that a disk is not mounted.
            throw new IOException(directory + " is not a directory; create or mount it (backups.dir)");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.flatMap(entry -> timeOf(entry).stream())
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private Optional<Instant> timeOf(Path entry) {
        String name = entry.getFileName().toString();
        try {
            return name.startsWith(prefix) && BackupDirectory.isComplete(entry)
                    ? Optional.of(Instant.from(TIME.parse(name.substring(prefix.length()))))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    Path pathOf(Instant time) {
        return directory.resolve(prefix + TIME.format(time));
    }

    /**
     * Verifies the checkpoint, reads all of its rows, copies what no earlier backup has, and verifies the copy.
     *
     * @param reserveBytes the space that must stay free, because the directory may be on the disk of the data
     */
    Path add(Checkpoint newest, Instant time, long reserveBytes) throws IOException {
        Path pin = config.dataDir().resolve(StoredData.SCHEDULED_BACKUP);
        try (PinnedCheckpoint pinned = PinnedCheckpoint.in(pin, newest)) {
            Checkpoint checkpoint = pinned.checkpoint();
            CheckpointFiles.recreate(partial);
            checkpoint.verify();
            Set<Checkpoint.Content> shared = SharedFiles.link(
                    checkpoint, times().stream().map(this::pathOf).toList(), partial);
            requireSpace(checkpoint, shared, reserveBytes);
            BackupDirectory backup = BackupDirectory.of(config.clusterId(), checkpoint, pin.resolve("live"));
            backup.copyTo(partial, shared);
            backup.files().forEach(file -> CheckpointFiles.sync(partial.resolve(file.name())));
            backup.writeManifest(partial, config.routerId(), checkpoint.format(), time);
            Path target = pathOf(time);
            // A router that shares the directory may have started in the same second.
            if (!BackupDirectory.isComplete(target)) {
                DurableFiles.move(partial, target);
            }
            return target;
        } finally {
            CheckpointFiles.delete(partial);
        }
    }

    private void requireSpace(Checkpoint checkpoint, Set<Checkpoint.Content> shared, long reserveBytes)
            throws IOException {
        long needed = reserveBytes
                + checkpoint.tables().stream()
                        .filter(file -> !shared.contains(file))
                        .mapToLong(Checkpoint.Content::sizeBytes)
                        .sum();
        long free = Files.getFileStore(directory).getUsableSpace();
        if (free < needed) {
            throw new IOException(directory + " has " + (free >> 20)
                    + " MiB free, but the backup and disk-free-min need " + (needed >> 20) + " MiB");
        }
    }

    /**
     * Deletes a history's backups up to this time, except for the newest {@code keep} and the first of each of the last {@code keep}
     * intervals. Requested backups therefore displace no scheduled ones. Later backups come from a wrong clock or from another router.
     */
    void prune(long epoch, Instant upTo, int keep, ToLongFunction<Instant> intervalOf) throws IOException {
        // A backup may have been replaced or damaged since it was read.
        epochs.clear();
        List<Instant> times =
                list(epoch).own().stream().filter(time -> !time.isAfter(upTo)).toList();
        Map<Long, Instant> firstOfInterval = new LinkedHashMap<>();
        times.forEach(time -> firstOfInterval.put(intervalOf.applyAsLong(time), time));
        Set<Instant> scheduled = firstOfInterval.values().stream().limit(keep).collect(Collectors.toSet());
        for (Instant old : times.stream()
                .skip(keep)
                .filter(time -> !scheduled.contains(time))
                .toList()) {
            try {
                DurableFiles.move(pathOf(old), partial);
                CheckpointFiles.delete(partial);
            } catch (NoSuchFileException e) {
                // Another router has deleted it.
            }
        }
    }
}
