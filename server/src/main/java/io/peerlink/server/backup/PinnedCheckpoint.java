package io.peerlink.server.backup;

import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.statemachine.StateDigest;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.nio.file.Path;

/**
 * A checkpoint that is protected from the router's cleanup until it is closed. It consists of hard links in a separate subdirectory of the
 * data directory.
 */
public final class PinnedCheckpoint implements AutoCloseable {

    private final Path directory;
    private final Checkpoint checkpoint;

    private PinnedCheckpoint(Path directory, Checkpoint checkpoint) {
        this.directory = directory;
        this.checkpoint = checkpoint;
    }

    /** Pins a checkpoint for a streamed backup. The previous such pin must be closed first. */
    public static PinnedCheckpoint pin(Path dataDir, Checkpoint checkpoint) {
        return in(dataDir.resolve(StoredData.STREAMED_BACKUP), checkpoint);
    }

    static PinnedCheckpoint in(Path directory, Checkpoint checkpoint) {
        CheckpointFiles.recreate(directory);
        try {
            return new PinnedCheckpoint(directory, checkpoint.linkTo(directory));
        } catch (RuntimeException e) {
            CheckpointFiles.delete(directory);
            throw e;
        }
    }

    /** Removes the pins that were left behind when the router stopped during a backup. */
    public static void removeLeftovers(Path dataDir) {
        StoredData.PINNED_CHECKPOINTS.stream().map(dataDir::resolve).forEach(CheckpointFiles::delete);
    }

    public Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Computes the digest by reading all tables. */
    public StateDigest digest() {
        return digest(checkpoint, directory.resolve("live"));
    }

    /**
     * Computes the digest of all tables in a checkpoint.
     *
     * @param scratch a temporary directory, which this method creates and deletes
     */
    static StateDigest digest(Checkpoint checkpoint, Path scratch) {
        try (StateMachine opened = StateMachine.open(scratch, checkpoint)) {
            StateView view = opened.view();
            return view.digest();
        } finally {
            CheckpointFiles.delete(scratch);
        }
    }

    @Override
    public void close() {
        CheckpointFiles.delete(directory);
    }
}
