package io.peerlink.server.raft;

import io.peerlink.log.v1.Batch;
import io.peerlink.statemachine.LogPosition;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Stamps an epoch on the first entries of a new or restored cluster. A client can then detect that its stored sequences belong to another
 * history. Thread-safe.
 */
public final class EpochLog implements CommandLog {
    private final CommandLog log;
    private final Supplier<LogPosition> applied;
    private final long restoredIndex;
    private final long epoch;
    private volatile boolean begun;

    /**
     * @param applied supplies the last applied position
     * @param restoredIndex the log index of the restored backup; 0 if there was none
     * @param epoch the timestamp that identifies the new history, if one begins
     */
    public EpochLog(CommandLog log, Supplier<LogPosition> applied, long restoredIndex, long epoch) {
        this.log = log;
        this.applied = applied;
        this.restoredIndex = restoredIndex;
        this.epoch = epoch;
    }

    /** Returns the epoch of a router's state. It is empty until the history has its first entry, and while a checkpoint is installed. */
    public static OptionalLong epochOf(LinearizableReads state, long restoredIndex) {
        try {
            return state.read(view ->
                    view.applied().index() > restoredIndex ? OptionalLong.of(view.epoch()) : OptionalLong.empty());
        } catch (LogUnavailableException e) {
            return OptionalLong.empty();
        }
    }

    @Override
    public CompletableFuture<AppendResult> append(Batch batch) {
        // A leader has applied all earlier terms. If no entry follows the initial state, no epoch has been written yet.
        begun = begun || applied.get().index() > restoredIndex;
        return log.append(begun ? batch : batch.toBuilder().setEpoch(epoch).build());
    }
}
