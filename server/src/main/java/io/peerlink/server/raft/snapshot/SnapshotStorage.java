package io.peerlink.server.raft.snapshot;

import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Our checkpoints as Ratis' snapshots. Names only finished checkpoints, one stable object each; Ratis may ask from any
 * thread. Written by the apply thread; old ones are set aside by another one.
 */
// Ratis workaround: unsynced-snapshot
public final class SnapshotStorage implements StateMachineStorage {
    /**
     * Ratis takes no lease on a checkpoint that it is sending, but asks for its files before each piece. {@code CheckpointSender}
     * also asks for them while it waits for a reply.
     */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    /** Longer than {@code CheckpointSender.STALL_MAX}. */
    private static final Duration TRANSFER_SILENCE_MAX = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    /** What comes in from other routers, by its directory. Thread that sets aside. */
    private final Map<Path, Incoming> incoming = new HashMap<>();

    /** When a checkpoint was last asked for, by its directory. Bound: those on disk at the last cleaning, and newer ones. */
    private final Map<Path, Long> askedFor = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable SnapshotInfo> latest = new AtomicReference<>();
    /** Set when old ones are to be deleted. */
    private final AtomicReference<@Nullable SnapshotRetentionPolicy> cleaning = new AtomicReference<>();

    private volatile @Nullable Path directory;
    private volatile @Nullable Path temporary;

    /** {@code nanoTime}: as {@link System#nanoTime}. */
    public SnapshotStorage(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** How much had come, and since when it is so much. */
    private record Incoming(long bytes, long sinceNanos) {}

    /** One that remembers that somebody reads it. */
    private final class WatchedSnapshot extends FileListSnapshotInfo {
        private final Path home;

        WatchedSnapshot(Checkpoint checkpoint) {
            // No digest: Ratis computes it while it sends.
            super(
                    checkpoint.files().stream()
                            .map(file -> new FileInfo(file.toAbsolutePath(), null))
                            .toList(),
                    checkpoint.position().term(),
                    checkpoint.position().index());
            home = checkpoint.directory();
        }

        @Override
        public List<FileInfo> getFiles() {
            askedFor.put(home, nanoTime.getAsLong());
            return super.getFiles();
        }

        /** Ratis logs it, and it has hundreds of files. */
        @Override
        public String toString() {
            return getTermIndex() + " in " + home;
        }
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        directory = storage.getStorageDir().getStateMachineDir().toPath();
        temporary = storage.getStorageDir().getTmpDir().toPath();
        Files.createDirectories(directory());
        // Ratis never removes what a broken transfer left; old checkpoints may lie there, too.
        CheckpointFiles.recreate(temporary);
        refresh();
    }

    /** Where finished checkpoints lie: Ratis' {@code sm} directory, which an installed snapshot replaces as a whole. */
    public Path directory() {
        Path path = directory;
        if (path == null) {
            throw new IllegalStateException("snapshot storage is not initialised");
        }
        return path;
    }

    /** For what is on its way out, and for Ratis what is on its way in; emptied at each start. */
    public Path temporary() {
        return Objects.requireNonNull(temporary, "snapshot storage is not initialised");
    }

    /** Looks at the directory again and returns the newest finished checkpoint. */
    public Optional<Checkpoint> refresh() {
        Optional<Checkpoint> newest = Checkpoint.list(directory()).stream().findFirst();
        latest.set(newest.map(WatchedSnapshot::new).orElse(null));
        return newest;
    }

    /** The newest finished checkpoint, for who links or reads its files within some seconds: so long it stays. */
    public Optional<Checkpoint> newest() {
        Optional<Checkpoint> newest = Checkpoint.list(directory()).stream().findFirst();
        newest.ifPresent(checkpoint -> askedFor.put(checkpoint.directory(), nanoTime.getAsLong()));
        return newest;
    }

    /** Announces a checkpoint that was just finished. */
    public void announce(Checkpoint checkpoint) {
        latest.set(new WatchedSnapshot(checkpoint));
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return latest.get();
    }

    @Override
    public void format() {
        // A new group starts without snapshots; there is nothing to lay out.
    }

    /** Apply thread, which would stand still for up to a quarter of a second while large tables go: {@link #setOldAside}. */
    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
        cleaning.set(policy);
    }

    /**
     * Moves old checkpoints to where nobody looks for any, if there is a newer one since the last call or one was in use then. One thread at a time.
     *
     * @param deletion gets their new places; what is left there goes at the next start
     */
    public void setOldAside(Consumer<Path> deletion) {
        SnapshotRetentionPolicy policy = cleaning.getAndSet(null);
        if (policy == null) {
            return;
        }
        List<Checkpoint> surplus = Checkpoint.list(directory()).stream()
                .skip(policy.getNumSnapshotsRetained())
                .toList();
        for (Checkpoint old : surplus) {
            if (isBeingSent(old)) {
                // On an idle router the next checkpoint may be an hour away.
                cleaning.set(policy);
            } else {
                deletion.accept(setAside(old.directory()));
            }
        }
        askedFor.keySet()
                .retainAll(Checkpoint.list(directory()).stream()
                        .map(Checkpoint::directory)
                        .toList());
    }

    /**
     * Moves away what transfers from another router left that broke off: Ratis begins each anew in a directory of its own, and a disk
     * would fill with them. One thread at a time.
     *
     * @param deletion as for {@link #setOldAside}
     */
    public void setBrokenAside(Consumer<Path> deletion) {
        Map<Path, Long> sizes = new HashMap<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(temporary(), "snapshot-*")) {
            for (Path transfer : found) {
                sizes.put(transfer, bytes(transfer));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + temporary(), e);
        }
        incoming.keySet().retainAll(sizes.keySet());
        sizes.forEach((transfer, bytes) -> {
            Incoming before = incoming.get(transfer);
            if (before == null || before.bytes() != bytes) {
                incoming.put(transfer, new Incoming(bytes, nanoTime.getAsLong()));
            } else if (nanoTime.getAsLong() - before.sinceNanos() >= TRANSFER_SILENCE_MAX.toNanos()) {
                deletion.accept(setAside(transfer));
            }
        });
    }

    private static long bytes(Path directory) {
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.mapToLong(path -> path.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            // Ratis puts it in place just now.
            return -1;
        }
    }

    private Path setAside(Path directory) {
        Path place = temporary().resolve("old-" + directory.getFileName());
        try {
            return Files.move(directory, place);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot move " + directory, e);
        }
    }

    private boolean isBeingSent(Checkpoint checkpoint) {
        Long asked = askedFor.get(checkpoint.directory());
        return asked != null && nanoTime.getAsLong() - asked < SILENCE_MAX.toNanos();
    }

    @Override
    public File getSnapshotDir() {
        return directory().toFile();
    }

    @Override
    public @Nullable File getTmpDir() {
        Path path = temporary;
        return path == null ? null : path.toFile();
    }
}
