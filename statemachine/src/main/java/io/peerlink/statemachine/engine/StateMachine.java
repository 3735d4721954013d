package io.peerlink.statemachine.engine;

import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.statemachine.ApplyResult;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.apply.CommandApplier;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import io.peerlink.statemachine.snapshot.CheckpointWriter;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.StoreException;
import io.peerlink.statemachine.store.StoreOperations;
import io.peerlink.statemachine.store.StoreUsage;
import io.peerlink.statemachine.store.TableWrites;
import io.peerlink.statemachine.store.Transaction;
import io.peerlink.statemachine.view.SnapshotStateView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state machine, backed by one RocksDB database. Only the Ratis apply thread may call {@link #apply} and {@link #checkpoint}; any
 * thread may use {@link #view()}. Only one instance may be open per directory.
 *
 * <p>An exception from {@link #apply} means that this router can no longer follow the log because of a disk fault, an unknown command or a
 * broken invariant. The caller must then stop the process. Rejections are outcomes, never exceptions.
 */
public final class StateMachine implements AutoCloseable {
    private final RocksStore store;
    private final CheckpointWriter checkpoints;
    private final SnapshotStateView view;
    private final EntryState.Memory memory = new EntryState.Memory();

    private StateMachine(RocksStore store) {
        this.store = store;
        this.checkpoints = new CheckpointWriter(store, StateMachine::content);
        this.view = new SnapshotStateView(store, memory.hashes(), memory.lastProposals());
        if (usesBlobFiles(view.clusterFormat())) {
            store.enableBlobFiles();
        }
    }

    /** A router of an older format would neither count blob files nor free them. */
    private static boolean usesBlobFiles(int clusterFormat) {
        return clusterFormat >= Formats.APPLICATIONS;
    }

    /**
     * Clears {@code liveDirectory}, restores the checkpoint into it and opens the database.
     *
     * @param liveDirectory the database directory; created if missing
     * @param checkpoint the initial state, which the caller has verified; null for an empty state
     */
    public static StateMachine open(Path liveDirectory, @Nullable Checkpoint checkpoint) {
        CheckpointFiles.recreate(liveDirectory);
        if (checkpoint != null) {
            checkpoint.restoreTo(liveDirectory);
        }
        RocksStore store = RocksStore.open(liveDirectory);
        try {
            return wrap(store);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Reads the {@linkplain StateView#epoch epoch} from the files of a checkpoint or a backup, without modifying them. */
    public static long epochOf(Path directory) {
        var applied = RocksStore.peek(directory, Tables.APPLIED, Tables.appliedKey());
        return applied == null ? 0 : applied.getEpoch();
    }

    /** Creates a state machine on an open database, and takes ownership of the database. */
    public static StateMachine wrap(RocksStore store) {
        checkFormat(store);
        return new StateMachine(store);
    }

    /** Applies one entry without an outcome callback. */
    public ApplyResult apply(LogPosition position, Batch batch) {
        return apply(position, batch, outcomes -> {});
    }

    /**
     * Applies the commands of one entry in order. The changes become visible to {@link #view()} atomically.
     *
     * @param position must be greater than that of the previous entry
     * @param decided receives the outcomes as soon as they are final, which is usually before the tables are updated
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
        if (usesBlobFiles(clusterFormat) && !usesBlobFiles(view.clusterFormat())) {
            store.enableBlobFiles();
        }
        Transaction transaction = store.begin();
        EntryState.Entry entry = new EntryState.Entry(
                position,
                batch.getFormat(),
                epoch,
                clusterFormat,
                batch.getFormat() >= Formats.VERSION_0_5 ? batch.getIssuersList() : List.of());
        EntryState state = new EntryState(transaction, entry, clockMs, memory);
        CommandApplier applier = new CommandApplier(state);
        applier.migrate(view.clusterFormat());
        applier.adoptNameSecrets();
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
        // Writing on every tick exposes a disk fault promptly.
        if (ticked) {
            store.startFlush();
        }
        view.advance(new SnapshotStateView.Applied(position, clockMs, epoch, clusterFormat));
        if (tokensChanged) {
            decided.accept(List.copyOf(outcomes));
        }
        return new ApplyResult(outcomes, effects);
    }

    /** Returns the database's disk and memory usage. Thread-safe. */
    public StoreUsage storeUsage() {
        return store.use();
    }

    /** Returns the calls that have reached RocksDB. Thread-safe. */
    public StoreOperations storeOperations() {
        return store.operations();
    }

    /** See {@link RocksStore#writeOn}. */
    public void writeOn(Executor writer) {
        store.writeOn(writer);
    }

    /** See {@link RocksStore#writes}. */
    public Map<ColumnFamily, TableWrites> tableWrites() {
        return store.writes();
    }

    /** See {@link RocksStore#compactDeletedRows}. */
    public boolean compactDeletedRows(long freeBytes) {
        return store.compactDeletedRows(freeBytes);
    }

    /** See {@link RocksStore#purge}. */
    public boolean purgeTables(long id, long freeBytes) {
        return store.purge(id, freeBytes);
    }

    /** See {@link RocksStore#adjustBlobCollection}. */
    public void adjustBlobCollection() {
        store.adjustBlobCollection();
    }

    /** Returns the read interface, which is the same instance for the lifetime of the state machine. */
    public StateView view() {
        return view;
    }

    /**
     * Creates a checkpoint of the current state: hard links to the table files, and a manifest with their sizes and checksums. The
     * directory is built under a temporary name, fsynced and then renamed.
     *
     * @param parent the directory in which {@code <term>_<index>} is created
     * @param position names the checkpoint; may exceed the applied position, because entries without commands may follow it
     */
    public Checkpoint checkpoint(Path parent, LogPosition position) {
        LogPosition applied = view.applied();
        if (position.index() < applied.index() || position.term() < applied.term()) {
            throw new IllegalArgumentException(position + " is below " + applied);
        }
        return checkpoints.write(parent, new CheckpointWriter.Content(position, Formats.tables(view.clusterFormat())));
    }

    /**
     * Creates a checkpoint in a staging directory while entries continue to be applied. {@link Checkpoint#moveTo} publishes it. The
     * checkpoint includes every entry applied before the call, and possibly later ones. Calls must not overlap.
     *
     * @param parent the directory of published checkpoints; only read
     * @param staging the staging directory, on the same file system; existing content is deleted
     */
    public Checkpoint prepareCheckpoint(Path parent, Path staging) {
        return checkpoints.prepare(parent, staging);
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
