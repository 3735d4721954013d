package io.peerlink.server.raft.snapshot;

import io.peerlink.statemachine.snapshot.Checkpoint;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Holds a checkpoint that was written in the background until the apply thread publishes it. It also tracks the minimum index that callers
 * require, and the bytes applied since the last checkpoint. Only the thread that writes checkpoints may call {@link #begin} and {@link
 * #offer}. Any thread may call the other methods.
 */
public final class PreparedCheckpoint {
    /** The bytes of commands applied since startup. */
    private long bytesApplied;
    /** A lower bound of how many of those bytes the newest checkpoint covers. */
    private long bytesCovered;

    private long bytesAtBegin;
    /** The index that the next checkpoint must cover. */
    private long requiredIndex;

    private @Nullable Checkpoint waiting;

    /** Records the size of applied commands. */
    public synchronized void applied(long bytes) {
        bytesApplied += bytes;
    }

    public synchronized long bytesApplied() {
        return bytesApplied;
    }

    /** Returns an upper bound of the command bytes applied since the newest checkpoint. */
    public synchronized long bytesSince() {
        return bytesApplied - bytesCovered;
    }

    /** Requires the next checkpoint to cover this index. */
    public synchronized void demand(long index) {
        requiredIndex = Math.max(requiredIndex, index);
    }

    /** Discards the prepared checkpoint, because a new one is about to overwrite it. Blocks while it is being published. */
    public synchronized void begin() {
        waiting = null;
        bytesAtBegin = bytesApplied;
    }

    /** Offers a complete checkpoint for publication. */
    public synchronized void offer(Checkpoint made) {
        waiting = made;
    }

    /**
     * Publishes the prepared checkpoint if it is newer than the newest one and covers the required index. Otherwise discards it.
     *
     * @param newestIndex the index of the newest published checkpoint
     * @param finished the directory of the published checkpoints
     */
    public synchronized Optional<Checkpoint> take(long newestIndex, Path finished) {
        Checkpoint ready = waiting;
        waiting = null;
        if (ready == null || ready.position().index() < Math.max(requiredIndex, newestIndex + 1)) {
            return Optional.empty();
        }
        Checkpoint named = ready.moveTo(finished);
        bytesCovered = Math.max(bytesCovered, bytesAtBegin);
        return Optional.of(named);
    }

    /** Records that the apply thread took a checkpoint of everything applied. */
    public synchronized void markAllCovered() {
        bytesCovered = bytesApplied;
    }
}
