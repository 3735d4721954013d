package io.peerlink.server.raft.storage;

import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.disk.DurableFiles;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.StartRefusedException;
import io.peerlink.server.raft.DamagedDataException;
import io.peerlink.server.raft.transport.RaftMembers;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointException;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Inspects and repairs a stopped router's log and checkpoints. */
public final class StoredData {
    /** The subdirectory of the data directory that links a checkpoint while a backup is streamed. */
    public static final String STREAMED_BACKUP = "backup";

    /** The same for a scheduled backup, which can run at the same time. */
    public static final String SCHEDULED_BACKUP = "scheduled-backup";

    public static final List<String> PINNED_CHECKPOINTS = List.of(STREAMED_BACKUP, SCHEDULED_BACKUP);

    private static final Logger LOGGER = LoggerFactory.getLogger(StoredData.class);
    /** The prefix of the name to which Ratis renames the checkpoint directory that it replaces. A date follows it. */
    private static final String RENAMED_PREFIX = "sm.tmp";

    private final Path group;
    private final RaftConfigBackup configBackup;

    /** @param group the directory of one Raft group */
    public StoredData(Path group, RaftConfigBackup configBackup) {
        this.group = group;
        this.configBackup = configBackup;
    }

    /** Returns the data at the configured location, which may not exist yet. */
    public static StoredData of(ServerConfig config) {
        Path group = DataDirectory.log(config.dataDir())
                .resolve(RaftMembers.group(config).getGroupId().getUuid().toString());
        return new StoredData(group, RaftConfigBackup.in(config.dataDir()));
    }

    /**
     * Returns the data in a router's directory, which may belong to a different cluster than the configured one.
     *
     * @throws DamagedDataException unless there is exactly one log
     */
    public static StoredData in(Path dataDirectory) {
        Path logs = DataDirectory.log(dataDirectory);
        try (Stream<Path> groups = Files.list(logs)) {
            List<Path> found = groups.filter(group -> Files.isDirectory(group.resolve("current")))
                    .toList();
            if (found.size() != 1) {
                throw new DamagedDataException(logs + " holds " + found.size() + " logs");
            }
            return new StoredData(found.get(0), RaftConfigBackup.in(dataDirectory));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + logs, e);
        }
    }

    /**
     * Replays the log into a checkpoint of all recoverable state. A stopped router does not know its commit index, so every entry is
     * applied. That includes all acknowledged entries, and the others had an unknown outcome anyway. This is a last resort, so damage ends
     * the replay instead of failing it.
     *
     * @param scratch an empty directory, which the caller deletes with the checkpoint
     * @throws DamagedDataException if nothing can be recovered
     */
    public Checkpoint recover(Path scratch) throws IOException {
        refuseOtherFormat();
        Checkpoint newest = Checkpoint.list(startupDirectory()).stream()
                .filter(StoredData::isIntact)
                .findFirst()
                .orElse(null);
        try (StateMachine machine = StateMachine.open(scratch.resolve("live"), newest)) {
            LogPosition[] last = {newest == null ? LogPosition.NONE : newest.position()};
            long left = log().read(last[0].index(), entry -> {
                // An entry of an older term was about to be truncated by a newer leader.
                if (entry.getIndex() != last[0].index() + 1 || entry.getTerm() < last[0].term()) {
                    return false;
                }
                last[0] = new LogPosition(entry.getTerm(), entry.getIndex());
                if (entry.hasStateMachineLogEntry()) {
                    machine.apply(last[0], LogEntries.batch(entry));
                }
                return true;
            });
            if (last[0].index() < 0) {
                throw new DamagedDataException(group + " holds no readable entries");
            }
            if (left > 0) {
                LOGGER.warn(
                        "skipping the log after {}: at least {} entries are out of sequence or damaged", last[0], left);
            }
            return machine.checkpoint(Files.createDirectory(scratch.resolve("checkpoints")), last[0]);
        }
    }

    private static boolean isIntact(Checkpoint checkpoint) {
        try {
            checkpoint.verify();
            return true;
        } catch (CheckpointException e) {
            LOGGER.warn("{}; trying an older checkpoint", e.getMessage());
            return false;
        }
    }

    public StoredLog log() {
        return new StoredLog(group.resolve("current"));
    }

    private Path checkpoints() {
        return group.resolve("sm");
    }

    /** Returns true if the Raft group's directory exists. */
    public boolean exists() {
        return Files.isDirectory(group);
    }

    /** Returns true if a running router holds Ratis' lock on the data. */
    public boolean isInUse() throws IOException {
        Path lock = group.resolve("in_use.lock");
        if (!Files.isRegularFile(lock)) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.READ);
                FileLock held = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return held == null;
        }
    }

    /**
     * Throws if another process uses the data. Ratis checks this too, but only after the startup repairs, which would interfere with that
     * process.
     */
    public void refuseInUse() throws IOException {
        if (isInUse()) {
            throw new IOException(group + " is in use: this router is already running");
        }
    }

    /** Returns the problems of the log by file, including a gap between the newest checkpoint and the log. */
    public List<String> logDamage() {
        List<String> damage = new ArrayList<>(log().damage(checkpointIndex()));
        if (configBackup.validFor(checkpointIndex()).isEmpty()) {
            damage.addAll(log().configurationDamage());
        }
        hole().ifPresent(damage::add);
        return damage;
    }

    /** Returns the problems of the checkpoints that the next start would use, by file. */
    public List<String> checkpointDamage() {
        List<String> damage = new ArrayList<>();
        for (Checkpoint checkpoint : Checkpoint.list(startupDirectory())) {
            try {
                checkpoint.verify();
            } catch (CheckpointException e) {
                damage.add(String.valueOf(e.getMessage()));
            }
        }
        return damage;
    }

    /**
     * Verifies the newest checkpoint.
     *
     * @throws DamagedDataException naming the damaged file
     */
    public void refuseDamagedCheckpoint() {
        try {
            Checkpoint.list(checkpoints()).stream().findFirst().ifPresent(Checkpoint::verify);
        } catch (CheckpointException e) {
            throw new DamagedDataException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Refuses a checkpoint in a format that this version does not support, because the state would later diverge.
     *
     * @throws StartRefusedException naming both formats
     * @throws DamagedDataException if the newest checkpoint's format is unreadable
     */
    public void refuseOtherFormat() {
        Optional<Checkpoint> newest = Checkpoint.list(checkpoints()).stream().findFirst();
        try {
            newest.filter(checkpoint -> !Formats.readsTables(checkpoint.format()))
                    .ifPresent(checkpoint -> {
                        throw new StartRefusedException(
                                checkpoint.directory() + " is of format " + checkpoint.format()
                                        + ", this version reads " + Formats.readableTables(),
                                "start the version that wrote it; there is no conversion");
                    });
        } catch (CheckpointException e) {
            throw new DamagedDataException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Completes a purge that a crash interrupted, after verifying the checkpoint that covers the segments. */
    public void finishPurge() {
        if (log().hasGap()) {
            refuseDamagedCheckpoint();
            log().finishPurge(checkpointIndex());
        }
        if (log().endsBelow(checkpointIndex())) {
            refuseDamagedCheckpoint();
            log().removeCovered(checkpointIndex());
        }
    }

    /**
     * Recovers from an interrupted checkpoint installation. Ratis installs a received checkpoint by renaming {@code sm} aside and then
     * renaming the new directory to {@code sm}. After a crash between the renames, this method restores the old directory, which matches
     * the log, and the leader resends the checkpoint. After a crash following both renames, it deletes the old directory.
     *
     * @throws DamagedDataException if the directory to restore is ambiguous
     */
    public void finishInstall() {
        Path source = startupDirectory();
        interruptedInstall().ifPresent(found -> LOGGER.warn("{}", found));
        if (source.equals(checkpoints())) {
            if (!renamedDirectories().isEmpty()) {
                refuseDamagedCheckpoint();
                renamedDirectories().forEach(CheckpointFiles::delete);
            }
            return;
        }
        try {
            CheckpointFiles.delete(checkpoints());
            DurableFiles.move(source, checkpoints());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot restore " + source, e);
        }
        refuseDamagedCheckpoint();
    }

    /**
     * Describes the repair that the next start will make, if a checkpoint installation was interrupted.
     *
     * @throws DamagedDataException if the directory to restore is ambiguous
     */
    public Optional<String> interruptedInstall() {
        if (renamedDirectories().isEmpty()) {
            return Optional.empty();
        }
        Path source = startupDirectory();
        return Optional.of(checkpoints() + " was being replaced when this router stopped: "
                + (source.equals(checkpoints()) ? renamedDirectories() + " is deleted" : source + " is restored"));
    }

    /** Returns the checkpoint directory that the next start will use. That is the renamed one if no new directory replaced it. */
    private Path startupDirectory() {
        List<Path> aside = renamedDirectories();
        if (aside.isEmpty() || !Checkpoint.list(checkpoints()).isEmpty()) {
            return checkpoints();
        }
        List<Path> intact = aside.size() == 1
                ? aside
                : aside.stream().filter(StoredData::hasIntactCheckpoint).toList();
        if (intact.size() != 1) {
            throw new DamagedDataException("there is no " + checkpoints() + ", and " + intact.size() + " of " + aside
                    + " hold an intact checkpoint");
        }
        return intact.get(0);
    }

    private List<Path> renamedDirectories() {
        if (!exists()) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(group)) {
            return children.filter(child -> child.getFileName().toString().startsWith(RENAMED_PREFIX))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + group, e);
        }
    }

    private static boolean hasIntactCheckpoint(Path directory) {
        Optional<Checkpoint> newest = Checkpoint.list(directory).stream().findFirst();
        try {
            newest.ifPresent(Checkpoint::verify);
            return newest.isPresent();
        } catch (CheckpointException e) {
            return false;
        }
    }

    /** Restores a configuration that Ratis failed to write on a full disk, if the backup is valid. Then updates the backup. */
    public void restoreConfiguration() throws IOException {
        if (!log().configurationDamage().isEmpty()) {
            configBackup.restore(log().configuration(), checkpointIndex());
        }
        if (log().configurationDamage().isEmpty()) {
            configBackup.save(log().configuration());
        }
    }

    /** Creates the directories and the vote of a router without a log. On a full disk, Ratis would leave an empty vote file. */
    public void formatIfEmpty() throws IOException {
        if (DataDirectory.contents(log().directory()).isEmpty()
                && DataDirectory.contents(checkpoints()).isEmpty()) {
            Files.createDirectories(checkpoints());
            VoteFile.in(Files.createDirectories(log().directory())).write(0, "");
        }
    }

    /** Returns the number of complete checkpoints that the next start can use. */
    public int checkpointCount() {
        return Checkpoint.list(startupDirectory()).size();
    }

    /** Refuses a gap between the newest checkpoint and the log. The router would wait forever for the purged entries. */
    public void refuseHole() {
        hole().ifPresent(hole -> {
            throw new DamagedDataException(hole);
        });
    }

    private long checkpointIndex() {
        return checkpointPosition().index();
    }

    /** Returns the position of the newest checkpoint, or {@link LogPosition#NONE}. */
    LogPosition checkpointPosition() {
        return Checkpoint.list(startupDirectory()).stream()
                .findFirst()
                .map(Checkpoint::position)
                .orElse(LogPosition.NONE);
    }

    private Optional<String> hole() {
        long next = checkpointIndex() + 1;
        long first = log().firstIndex().orElse(next);
        return first <= next
                ? Optional.empty()
                : Optional.of("the log in " + log().directory() + " starts at entry " + first
                        + ", but the newest checkpoint in " + startupDirectory() + " needs entry " + next);
    }
}
