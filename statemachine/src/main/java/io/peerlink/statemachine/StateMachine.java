package io.peerlink.statemachine;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.apply.CommandApplier;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.snapshot.CheckpointWriter;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.StoreException;
import io.peerlink.statemachine.store.StoreUsage;
import io.peerlink.statemachine.store.Transaction;
import io.peerlink.statemachine.view.SnapshotStateView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine over one RocksDB database. {@link #apply} and {@link #checkpoint} belong to one thread (Ratis' apply
 * thread); {@link #view()} may be used from any. Not open twice on the same directory.
 *
 * <p>Any exception out of {@link #apply} means that this router can no longer follow the log (disk fault, unknown command,
 * broken invariant): the caller must stop the process. Refusals are never exceptions.
 */
public final class StateMachine implements AutoCloseable {
    private final RocksStore store;
    private final CheckpointWriter checkpoints;
    private final SnapshotStateView view;
    private final EntryState.Memory memory = new EntryState.Memory();

    private StateMachine(RocksStore store) {
        this.store = store;
        this.checkpoints = new CheckpointWriter(store, StateMachine::content);
        this.view = new SnapshotStateView(store, memory.hashes());
    }

    /**
     * Drops what is in {@code liveDirectory}, fills it from the checkpoint and opens it.
     *
     * @param liveDirectory database directory; created if missing; everything in it is deleted first
     * @param checkpoint where to start from, verified by the caller; null for an empty state
     */
    public static StateMachine open(Path liveDirectory, @Nullable Checkpoint checkpoint) {
        CheckpointFiles.recreate(liveDirectory);
        if (checkpoint != null) {
            checkpoint.restoreTo(liveDirectory);
        }
        RocksStore store = RocksStore.open(liveDirectory);
        try {
            return over(store);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Goes on from what is in an open database, which it takes over. */
    public static StateMachine over(RocksStore store) {
        checkFormat(store);
        return new StateMachine(store);
    }

    /** Applies one entry whose outcomes nobody waits for. */
    public ApplyResult apply(LogPosition position, Batch batch) {
        return apply(position, batch, outcomes -> {});
    }

    /**
     * Applies one entry: all commands in order. From then on {@link #view()} sees it, as a whole.
     *
     * @param position must be above that of the entry before
     * @param decided is told the outcomes as soon as they are certain, which is before the tables have them
     */
    public ApplyResult apply(LogPosition position, Batch batch, Consumer<List<Outcome>> decided) {
        Formats.requireReadable(batch.getFormat(), position);
        LogPosition before = view.applied();
        if (position.index() <= before.index() || position.term() < before.term()) {
            throw new IllegalStateException(position + " is not above " + before);
        }
        long clockMs = Math.max(view.clockMs(), batch.getTimeMs());
        long epoch = batch.getEpoch() == 0 ? view.epoch() : batch.getEpoch();
        int clusterFormat = Math.max(view.clusterFormat(), batch.getFormat());
        Transaction transaction = store.begin();
        EntryState.Entry entry = new EntryState.Entry(position, batch.getFormat(), epoch, clusterFormat);
        EntryState state = new EntryState(transaction, entry, clockMs, memory);
        CommandApplier applier = new CommandApplier(state);
        applier.migrate(view.clusterFormat());
        List<Outcome> outcomes = new ArrayList<>(batch.getCommandsCount());
        boolean ticked = false;
        for (Command command : batch.getCommandsList()) {
            ticked |= command.hasTick();
            outcomes.add(applier.apply(command));
        }
        // The edge authenticates from the tables, so a client must not learn of a token before they have it.
        boolean tokensChanged = state.tokens().hasChanged();
        if (!tokensChanged) {
            decided.accept(List.copyOf(outcomes));
        }
        List<Effect> effects = state.commit();
        // Keys and the backlog are read from what is written. And a disk's fault shows by the next tick.
        if (ticked || tokensChanged || transaction.hasChanged(Tables.PEERS)) {
            store.flush();
        }
        view.advance(new SnapshotStateView.Applied(position, clockMs, epoch, clusterFormat), transaction.changed());
        if (tokensChanged) {
            decided.accept(List.copyOf(outcomes));
        }
        return new ApplyResult(outcomes, effects);
    }

    /** What the tables take. Any thread. */
    public StoreUsage storeUse() {
        return store.use();
    }

    /** See {@link RocksStore#compactDeletedRows}. */
    public boolean compactDeletedRows(long freeBytes) {
        return store.compactDeletedRows(freeBytes);
    }

    /** Reads. The same object for the life of the state machine. */
    public StateView view() {
        return view;
    }

    /**
     * Makes a checkpoint of the state now: hard links of the tables plus a manifest with sizes and checksums, built under a
     * temporary name, fsynced, then renamed.
     *
     * @param parent directory that gets {@code <term>_<index>}
     * @param position position to name it by; not below the applied one (entries without commands may follow it)
     */
    public Checkpoint checkpoint(Path parent, LogPosition position) {
        LogPosition applied = view.applied();
        if (position.index() < applied.index() || position.term() < applied.term()) {
            throw new IllegalArgumentException(position + " is below " + applied);
        }
        return checkpoints.write(parent, new CheckpointWriter.Content(position, Formats.tables(view.clusterFormat())));
    }

    /**
     * Makes a checkpoint while entries are applied, complete but for its place: {@link Checkpoint#moveTo} gives it that. It
     * holds what was applied when this was called, and perhaps some of what came since. One thread at a time, any.
     *
     * @param parent where finished ones lie; only read
     * @param place its directory for the time being, on the same file system; what is there is deleted
     */
    public Checkpoint prepareCheckpoint(Path parent, Path place) {
        return checkpoints.prepare(parent, place);
    }

    @Override
    public void close() {
        store.close();
    }

    private static CheckpointWriter.Content content(Path database) {
        var applied = RocksStore.peek(database, Tables.APPLIED, Tables.appliedKey());
        return applied == null
                ? new CheckpointWriter.Content(LogPosition.NONE, Formats.tables(Formats.BASELINE))
                : new CheckpointWriter.Content(
                        new LogPosition(applied.getTerm(), applied.getIndex()), applied.getFormat());
    }

    private static void checkFormat(RocksStore store) {
        try (var rows = store.snapshot()) {
            var applied = rows.get(Tables.APPLIED, Tables.appliedKey());
            if (applied != null && !Formats.readsTables(applied.getFormat())) {
                throw new StoreException(
                        "tables of format " + applied.getFormat() + "; this version reads " + Formats.readableTables());
            }
        }
    }
}
