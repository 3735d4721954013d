package io.peerlink.server.backup;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.SignInCommand;
import io.peerlink.server.backup.RestoreException.Kind;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.disk.DurableFiles;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.DataDirectory.Owner;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.DamagedDataException;
import io.peerlink.server.raft.storage.RestoredLog;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.SignInView;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.UnsupportedFormatException;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointException;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Initializes a router's data directory from a backup. To start a new cluster, restore all routers from the same backup, or restore one and
 * let the others join it.
 */
public final class Restore {
    private static final int ORIGIN_DIGEST_CHARACTERS = 16;
    private static final int LINKS_PER_COMMAND = 500;

    private final ServerConfig config;
    private final BackupDirectory backup;
    /** The staging directory. Its presence marks an unfinished restore. */
    private final Path staging;

    private final RestoredLog log;
    private final Checkpoint checkpoint;

    private final boolean hold;
    private Instant stateAt = Instant.EPOCH;
    private int voidedLinks;

    /**
     * The result of a restore.
     *
     * @param position the backup's position
     * @param digest the verified digest of the backup's tables
     * @param stateAt the cluster's clock at that position
     * @param voidedLinks the number of sign-in links that the backup had
     */
    public record Restored(LogPosition position, String digest, Instant stateAt, int voidedLinks) {}

    Restore(ServerConfig config, BackupDirectory backup, boolean hold) {
        this.hold = hold;
        this.config = config;
        this.backup = backup;
        this.staging = DataDirectory.restoring(config.dataDir());
        this.log = RestoredLog.in(DataDirectory.log(staging), config);
        LogPosition position = backup.position();
        this.checkpoint = new Checkpoint(log.checkpoints().resolve(position.term() + "_" + position.index()), position);
    }

    /**
     * Restores into the data directory of a stopped router. The directory must be empty or hold an unfinished restore.
     *
     * @param directory a backup, or the data directory of another stopped router, to recover from the loss of a majority
     * @param otherCluster whether the new cluster's id may differ from the backup's
     * @param hold whether schedules and webhooks wait until an operator releases them
     * @throws RestoreException if the restore is not allowed, in which case nothing changes; or if the backup is damaged, in which case the
     *     router cannot start until a restore succeeds
     */
    public static Restored run(ServerConfig config, Path directory, boolean otherCluster, boolean hold)
            throws IOException {
        Optional<Owner> router = DataDirectory.ownerOf(directory);
        if (router.isPresent()) {
            checkTarget(config, router.get().clusterId(), otherCluster);
            return restore(config, recovered(config, directory, router.get()), hold);
        }
        BackupDirectory backup = BackupDirectory.read(directory);
        checkTarget(config, backup.clusterId(), otherCluster);
        return restore(config, backup, hold);
    }

    private static Restored restore(ServerConfig config, BackupDirectory backup, boolean hold) throws IOException {
        Restore restore = new Restore(config, backup, hold);
        for (Step step : restore.steps()) {
            step.run();
        }
        return new Restored(backup.position(), backup.digest(), restore.stateAt, restore.voidedLinks);
    }

    private static void checkTarget(ServerConfig config, String clusterId, boolean otherCluster) {
        if (!otherCluster && !clusterId.equals(config.clusterId())) {
            throw new RestoreException(
                    Kind.CONFLICT,
                    "the backup belongs to cluster " + clusterId + ", but the configuration says " + config.clusterId()
                            + "; use --other-cluster to restore it anyway");
        }
        Path data = config.dataDir();
        if (DataDirectory.contents(data).isEmpty() || DataDirectory.isHalfRestored(data)) {
            return;
        }
        String occupant = DataDirectory.ownerOf(data)
                .map(owner -> owner.clusterId().equals(clusterId)
                        ? "data of router " + owner.routerId()
                        : "data of another cluster, " + owner.clusterId())
                .orElse("other files");
        throw new RestoreException(
                Kind.CONFLICT, data + " holds " + occupant + "; a restore requires an empty directory");
    }

    /** Recovers the full state of a stopped router into a backup in the staging directory. */
    private static BackupDirectory recovered(ServerConfig config, Path directory, Owner router) throws IOException {
        Path staging = DataDirectory.restoring(config.dataDir());
        Path scratch = staging.resolve("recovered");
        // If an earlier restore was interrupted, its marker must survive a failure of this one.
        Path cleanupTarget = Files.exists(staging) ? scratch : staging;
        createDirectoryDurably(staging);
        CheckpointFiles.recreate(scratch);
        try {
            DataDirectory.open(directory, router.clusterId(), router.routerId(), false);
            StoredData stored = StoredData.in(directory);
            if (stored.isInUse()) {
                throw new RestoreException(
                        Kind.CONFLICT, "router " + router.routerId() + " is still running on " + directory);
            }
            return BackupDirectory.of(router.clusterId(), stored.recover(scratch), scratch.resolve("digest"));
        } catch (StartRefusedException | DamagedDataException | UnsupportedFormatException e) {
            CheckpointFiles.delete(cleanupTarget);
            throw new RestoreException(Kind.DAMAGED, String.valueOf(e.getMessage()));
        } catch (RestoreException e) {
            CheckpointFiles.delete(cleanupTarget);
            throw e;
        }
    }

    /** One step of a restore. Its writes are durable when it returns. */
    interface Step {
        void run() throws IOException;
    }

    /**
     * Returns the steps in order. The directory cannot be opened between the first step and the last, so a router never starts from a
     * partial restore. Running all steps again recovers from an interruption at any point.
     */
    List<Step> steps() {
        return List.of(this::mark, this::claim, this::copy, this::check, this::sync, this::move, this::unmark);
    }

    private void mark() throws IOException {
        createDirectoryDurably(staging);
        CheckpointFiles.delete(DataDirectory.log(staging));
        CheckpointFiles.delete(DataDirectory.log(config.dataDir()));
    }

    private static void createDirectoryDurably(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (!Files.isDirectory(directory) && parent != null) {
            createDirectoryDurably(parent);
            Files.createDirectory(directory);
            CheckpointFiles.sync(parent);
        }
    }

    private void claim() {
        DataDirectory.claimRestored(
                config.dataDir(),
                new Owner(
                        config.clusterId(),
                        config.routerId(),
                        UUID.randomUUID().toString(),
                        Owner.restoredUpTo(
                                start().index(),
                                backup.digest().substring(0, ORIGIN_DIGEST_CHARACTERS) + (hold ? "-held" : ""))));
    }

    private void copy() throws IOException {
        log.layOut();
        Files.createDirectory(checkpoint.directory());
        backup.copyTo(checkpoint.directory(), Set.of());
    }

    private void check() {
        try {
            checkpoint.verify();
        } catch (CheckpointException e) {
            throw new RestoreException(Kind.DAMAGED, String.valueOf(e.getMessage()));
        }
        StateDigest digest = PinnedCheckpoint.digest(checkpoint, staging.resolve("live"));
        String found = HexFormat.of().formatHex(digest.all().toByteArray());
        if (!found.equals(backup.digest())) {
            throw new RestoreException(
                    Kind.DAMAGED, "the restored state has digest " + found + ", but the backup has " + backup.digest());
        }
    }

    private void sync() throws IOException {
        amended().sync();
        // The start depends on the backup's content, which the first claim could not know.
        claim();
        log.finish(backup.position().term());
    }

    /** Returns the position from which the new cluster's log continues. */
    private LogPosition start() {
        return new LogPosition(backup.position().term(), backup.position().index() + (hold || voidedLinks > 0 ? 1 : 0));
    }

    /**
     * Replaces the checkpoint with one that has the hold and no sign-in links, so that both precede the first tick and the first client.
     * Every router derives the same state.
     */
    private Checkpoint amended() {
        try (StateMachine machine = StateMachine.open(staging.resolve("live"), checkpoint)) {
            stateAt = Instant.ofEpochMilli(machine.view().clockMs());
            Batch.Builder entry = Batch.newBuilder();
            voidLinks(machine.view(), entry);
            if (hold) {
                entry.addCommandsBuilder().getOperatorCommandBuilder().setHold(true);
            }
            if (entry.getCommandsCount() == 0) {
                return checkpoint;
            }
            entry.setFormat(voidedLinks > 0 ? Formats.VERSION_0_8 : Formats.VERSION_0_4);
            machine.apply(start(), entry.build());
            Checkpoint amended = machine.checkpoint(log.checkpoints(), start());
            CheckpointFiles.delete(checkpoint.directory());
            CheckpointFiles.sync(log.checkpoints());
            return amended;
        }
    }

    /** Any link may have been used or revoked after the backup. */
    private void voidLinks(StateView view, Batch.Builder entry) {
        ByteString after = ByteString.EMPTY;
        do {
            SignInView.Page<SignInView.Link> page =
                    view.signIns().links("", "", after, LINKS_PER_COMMAND, view.clockMs());
            SignInCommand.RevokeLinks.Builder links = SignInCommand.RevokeLinks.newBuilder();
            page.entries()
                    .forEach(
                            link -> links.addLinksBuilder().setPeer(link.peer()).setHash(link.hash()));
            if (links.getLinksCount() > 0) {
                entry.addCommandsBuilder().getSignInCommandBuilder().setRevokeLinks(links);
            }
            voidedLinks += links.getLinksCount();
            after = page.next();
        } while (!after.isEmpty());
    }

    private void move() throws IOException {
        DurableFiles.move(DataDirectory.log(staging), DataDirectory.log(config.dataDir()));
    }

    private void unmark() {
        CheckpointFiles.delete(staging);
        CheckpointFiles.sync(config.dataDir());
    }
}
