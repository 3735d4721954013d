package io.peerlink.integration.simulation;

import io.peerlink.state.v1.AppliedRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.engine.StateMachine;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Table;
import io.peerlink.statemachine.store.Transaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * A pool of real databases that are reused across seeds, because opening one costs more than a whole run. They are stored on an in-memory
 * file system if the machine has one. Not thread-safe.
 */
public final class Databases implements AutoCloseable {
    private static final Path MEMORY = Path.of("/dev/shm");
    /** A database is reused only this many times, because tombstones accumulate until a flush and slow down every scan. */
    private static final int USES_MAX = 10;

    private final Path directory;
    private final List<Shelf> shelves = new ArrayList<>();
    private final List<RocksStore> restored = new ArrayList<>();
    private final IdentityHashMap<StateMachine, RocksStore> stores = new IdentityHashMap<>();
    private int directories;
    private int taken;

    /** A database that stays open. */
    private static final class Shelf {
        private RocksStore store;
        private int uses;

        private Shelf(RocksStore store) {
            this.store = store;
        }
    }

    public Databases() {
        try {
            directory = Files.isDirectory(MEMORY) && Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "peerlink-simulation")
                    : Files.createTempDirectory("peerlink-simulation");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns an empty state, which is valid until {@link #giveBack}. */
    public StateMachine empty() {
        if (taken == shelves.size()) {
            shelves.add(new Shelf(RocksStore.open(fresh())));
        }
        Shelf shelf = shelves.get(taken++);
        if (shelf.uses++ == USES_MAX) {
            shelf.store.close();
            shelf.store = RocksStore.open(fresh());
            shelf.uses = 1;
        }
        clear(shelf.store);
        return wrap(shelf.store);
    }

    /** Returns a new state machine over the same store, as after a restart. Only the store's caches carry over. */
    StateMachine again(StateMachine machine) {
        RocksStore store = stores.get(machine);
        if (store == null) {
            throw new IllegalArgumentException("not from here");
        }
        return wrap(store);
    }

    private StateMachine wrap(RocksStore store) {
        StateMachine machine = StateMachine.wrap(store);
        stores.put(machine, store);
        return machine;
    }

    /** Takes a checkpoint with the production code. */
    Checkpoint checkpoint(StateMachine machine, LogPosition position) {
        return machine.checkpoint(fresh(), position);
    }

    /** Verifies and installs a checkpoint with the production code. The state is valid until {@link #giveBack}. */
    StateMachine restore(Checkpoint checkpoint) {
        checkpoint.verify();
        Path live = fresh();
        checkpoint.restoreTo(live);
        RocksStore store = RocksStore.open(live);
        restored.add(store);
        return wrap(store);
    }

    /** Restores a checkpoint without one of its tables, for a planted bug. */
    StateMachine restoreWithout(Checkpoint checkpoint, ColumnFamily missing) {
        Path live = fresh();
        checkpoint.restoreTo(live);
        RocksStore store = RocksStore.open(live);
        AppliedRecord applied;
        try (ReadSnapshot rows = store.snapshot()) {
            applied = rows.get(Tables.APPLIED, Tables.appliedKey());
        }
        clear(store, List.of(missing), applied == null ? AppliedRecord.getDefaultInstance() : applied);
        restored.add(store);
        return wrap(store);
    }

    private static void clear(RocksStore store) {
        AppliedRecord nothing = AppliedRecord.newBuilder()
                .setFormat(Formats.tables(Formats.BASELINE))
                .setTerm(LogPosition.NONE.term())
                .setIndex(LogPosition.NONE.index())
                .build();
        clear(store, List.of(ColumnFamily.values()), nothing);
    }

    private static void clear(RocksStore store, List<ColumnFamily> families, AppliedRecord applied) {
        Transaction changes = store.begin();
        try (ReadSnapshot rows = store.snapshot()) {
            for (ColumnFamily family : families) {
                Table<?> table = new Table<>(family, AppliedRecord.parser());
                rows.scanRaw(family, new byte[0], (key, value) -> {
                    changes.delete(table, key);
                    return true;
                });
            }
            changes.commit(Tables.APPLIED, Tables.appliedKey(), hash -> applied);
        }
    }

    /** Returns all databases to the pool. */
    public void giveBack() {
        taken = 0;
        restored.forEach(RocksStore::close);
        restored.clear();
        stores.clear();
    }

    private Path fresh() {
        try {
            return Files.createDirectory(directory.resolve(Integer.toString(directories++)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        giveBack();
        shelves.forEach(shelf -> shelf.store.close());
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
