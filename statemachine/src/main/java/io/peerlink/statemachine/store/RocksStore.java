package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;
import org.rocksdb.Options;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The open database. Transactions and checkpoints belong to the apply thread; {@link #snapshot()} may be called from any
 * thread. Closing waits for open snapshots, because a native handle used after close kills the process.
 */
public final class RocksStore implements AutoCloseable {
    static final long COMPACTION_STEP_BYTES = 128 << 20;

    private final ArrayDeque<AbstractNativeReference> handles = new ArrayDeque<>();
    private final ReadWriteLock open = new ReentrantReadWriteLock();
    private final Map<ColumnFamily, ColumnFamilyHandle> families = new ConcurrentHashMap<>();
    private final List<DeletedRowCompaction> compactions = new CopyOnWriteArrayList<>();
    private final RocksSettings settings;
    private final RocksDB db;
    /** RocksDB's default family, which has no rows. Reads of a table that does not exist yet go here. */
    private final ColumnFamilyHandle empty;

    private final WriteOptions writeOptions;
    private final ReadOptions readOptions;
    private final RowCache cache = new RowCache();
    private final LastKeyCache lastKeys = new LastKeyCache();
    private final PositionCache positions = new PositionCache();
    private final WriteBehind writeBehind;
    private final BlobFiles bodies;
    private final LongAdder gets = new LongAdder();
    private final LongAdder seeks = new LongAdder();
    private final Map<ColumnFamily, TableWrites> writes = new ConcurrentHashMap<>();
    private @Nullable TablePurge purge;
    private long purgeId;
    private boolean closed;

    private RocksStore(Path directory) {
        RocksDB.loadLibrary();
        settings = new RocksSettings();
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        // RocksDB requires its default family, which stays empty.
        descriptors.add(new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, settings.unused()));
        List<ColumnFamilyHandle> opened = new ArrayList<>();
        List<ColumnFamily> present;
        try {
            present = tablesToOpen(directory);
            present.forEach(family -> descriptors.add(descriptor(family)));
            db = RocksDB.open(settings.database(), directory.toString(), descriptors, opened);
        } catch (RocksDBException e) {
            closeHandles();
            throw new StoreException("cannot open database in " + directory, e);
        }
        keep(db);
        opened.forEach(this::keep);
        // The handles are in descriptor order, with the default family first.
        Iterator<ColumnFamilyHandle> handle = opened.iterator();
        empty = handle.next();
        present.forEach(family -> families.put(family, handle.next()));
        bodies = new BlobFiles(db, handle(ColumnFamily.MESSAGES));
        present.forEach(family -> register(family, handle(family)));
        // The Raft log is the write-ahead log.
        writeOptions = keep(new WriteOptions().setDisableWAL(true));
        readOptions = keep(new ReadOptions());
        writeBehind = new WriteBehind(new BufferTarget());
    }

    private static List<ColumnFamily> tablesToOpen(Path directory) throws RocksDBException {
        List<byte[]> stored = new ArrayList<>();
        if (Files.exists(directory.resolve("CURRENT"))) {
            try (Options options = new Options()) {
                stored.addAll(RocksDB.listColumnFamilies(options, directory.toString()));
            }
        }
        return Arrays.stream(ColumnFamily.values())
                .filter(family -> !family.isCreatedOnFirstWrite()
                        || stored.stream().anyMatch(name -> Arrays.equals(name, family.storedName())))
                .toList();
    }

    private ColumnFamilyDescriptor descriptor(ColumnFamily family) {
        return new ColumnFamilyDescriptor(family.storedName(), settings.of(family));
    }

    private void register(ColumnFamily family, ColumnFamilyHandle handle) {
        families.put(family, handle);
        compactions.add(compaction(family));
    }

    private DeletedRowCompaction compaction(ColumnFamily family) {
        return new DeletedRowCompaction(
                db, handle(family), family == ColumnFamily.MESSAGES ? bodies : null, COMPACTION_STEP_BYTES);
    }

    /** Opens the database in an existing directory, empty or filled from a checkpoint. */
    public static RocksStore open(Path directory) {
        return new RocksStore(directory);
    }

    /** Returns RocksDB's id of the one table that has blob files. */
    public int blobTableId() {
        return handle(ColumnFamily.MESSAGES).getID();
    }

    /** Begins the transaction of one entry. */
    public Transaction begin() {
        return new Transaction(this, cache, lastKeys, positions, readOptions, writeBehind, new Changes());
    }

    /** Writes the buffered rows to RocksDB. Thread-safe. Blocks during a RocksDB write stall. */
    public void flush() {
        runLocked("flush", writeBehind::flush);
    }

    /** Like {@link #flush}, but leaves the write to the writer thread if there is one. */
    public void startFlush() {
        runLocked("flush", writeBehind::startFlush);
    }

    /** Moves the writes from the apply thread to an executor that outlives the database. No read depends on their timing. */
    public void writeOn(Executor writer) {
        writeBehind.writeOn(writer);
    }

    /** Returns a snapshot of all committed entries. It neither writes nor waits for a write. Close it on the same thread. */
    public ReadSnapshot snapshot() {
        lockOpen();
        return new ReadSnapshot(this, writeBehind.pin(), true);
    }

    /** Like {@link #snapshot}, for scans that must not evict other blocks from the cache. */
    public ReadSnapshot backgroundSnapshot() {
        lockOpen();
        return new ReadSnapshot(this, writeBehind.pin(), false);
    }

    /**
     * Returns only the rows that the latest entries changed, which include the last committed entry. Reading them never calls RocksDB.
     * Thread-safe.
     */
    public Rows recentChanges() {
        return new OverlaidRows(writeBehind.recent());
    }

    private void lockOpen() {
        open.readLock().lock();
        if (closed) {
            open.readLock().unlock();
            throw new StoreException("database is closed");
        }
    }

    /**
     * Flushes all data to table files and hard-links them into a new directory. May run on any thread, concurrently with apply. The copy
     * ends at an entry boundary, because writes contain whole entries and all families are flushed atomically.
     */
    public void copyTo(Path directory) {
        lockOpen();
        try {
            writeBehind.flush();
            run("checkpoint", () -> {
                try (org.rocksdb.Checkpoint checkpoint = org.rocksdb.Checkpoint.create(db)) {
                    checkpoint.createCheckpoint(directory.toString());
                }
                bodies.onCheckpoint();
            });
        } finally {
            open.readLock().unlock();
        }
    }

    /**
     * Compacts one key range of a table in which many rows are deleted. One thread at a time; the apply thread may continue.
     *
     * @param freeBytes disk space that the compaction may use
     * @return whether there was such a range
     */
    public boolean compactDeletedRows(long freeBytes) {
        lockOpen();
        try {
            for (DeletedRowCompaction compaction : compactions) {
                if (compaction.step(freeBytes)) {
                    return true;
                }
            }
            return false;
        } catch (RocksDBException e) {
            throw new StoreException("compaction failed", e);
        } finally {
            open.readLock().unlock();
        }
    }

    /**
     * Takes one step towards removing all deleted rows from the table files. One thread at a time; the apply thread may continue.
     *
     * @param id names the purge, which covers what was deleted before the first call with this id
     * @param freeBytes disk space that the step may use
     * @return true if the purge is complete in this database
     */
    public boolean purge(long id, long freeBytes) {
        lockOpen();
        try {
            if (purge == null || purgeId != id) {
                writeBehind.flush();
                purge = new TablePurge(
                        db,
                        families.keySet().stream()
                                .sorted()
                                .map(this::compaction)
                                .toList(),
                        bodies);
                purgeId = id;
            }
            boolean complete = purge.step(freeBytes);
            if (complete) {
                ManifestRewrite.run(db, handle(ColumnFamily.APPLIED));
            }
            return complete;
        } catch (RocksDBException e) {
            throw new StoreException("purge failed", e);
        } finally {
            open.readLock().unlock();
        }
    }

    /** Makes compactions move large message rows to blob files, until the database is closed. Thread-safe. */
    public void enableBlobFiles() {
        runLocked("enabling blob files", bodies::enable);
    }

    /** Lets compactions collect the garbage in blob files while there is much of it. Call it every few seconds. Thread-safe. */
    public void adjustBlobCollection() {
        runLocked("adjusting the collection of blob files", bodies::adjustCollection);
    }

    private void runLocked(String what, NativeCall call) {
        lockOpen();
        try {
            run(what, call);
        } finally {
            open.readLock().unlock();
        }
    }

    /** Reads one row of a closed database without modifying the database. */
    public static <V extends MessageLite> @Nullable V peek(Path directory, Table<V> table, byte[] key) {
        RocksDB.loadLibrary();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        // Without a custom logger, RocksDB would create a log file in the directory even in read-only mode.
        try (Logger silent = silence();
                DBOptions options = new DBOptions().setLogger(silent);
                ColumnFamilyOptions family = new ColumnFamilyOptions();
                RocksDB files = RocksDB.openReadOnly(
                        options,
                        directory.toString(),
                        List.of(
                                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family),
                                new ColumnFamilyDescriptor(table.family().storedName(), family)),
                        handles)) {
            byte[] stored = files.get(handles.get(1), key);
            handles.forEach(AbstractNativeReference::close);
            return stored == null ? null : table.decode(stored);
        } catch (RocksDBException e) {
            throw new StoreException("cannot read " + directory, e);
        }
    }

    private static Logger silence() {
        return new Logger(InfoLogLevel.HEADER_LEVEL) {
            @Override
            protected void log(InfoLogLevel level, String message) {
                // Errors are reported as exceptions.
            }
        };
    }

    /** Returns the current disk and memory usage. Thread-safe. */
    public StoreUsage use() {
        lockOpen();
        try {
            return new StoreUsage(
                    total("rocksdb.live-sst-files-size") + total("rocksdb.live-blob-file-size"),
                    total("rocksdb.cur-size-all-mem-tables"),
                    total("rocksdb.estimate-table-readers-mem") + db.getLongProperty("rocksdb.block-cache-usage"),
                    total("rocksdb.estimate-num-keys"),
                    total("rocksdb.estimate-pending-compaction-bytes"),
                    db.getLongProperty("rocksdb.num-running-compactions"));
        } catch (RocksDBException e) {
            throw new StoreException("properties cannot be read", e);
        } finally {
            open.readLock().unlock();
        }
    }

    /** Thread-safe. */
    public StoreOperations operations() {
        TableWrites all = writes.values().stream().reduce(new TableWrites(0, 0, 0), TableWrites::plus);
        return new StoreOperations(gets.sum(), seeks.sum(), all.puts(), all.deletes());
    }

    /** Returns the rows written since the database was opened. Thread-safe. */
    public Map<ColumnFamily, TableWrites> writes() {
        return Map.copyOf(writes);
    }

    /** Sums a property over all column families. */
    private long total(String property) throws RocksDBException {
        return db.getAggregatedLongProperty(property);
    }

    @Override
    public void close() {
        open.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                try {
                    writeBehind.close();
                } finally {
                    closeHandles();
                }
            }
        } finally {
            open.writeLock().unlock();
        }
    }

    byte @Nullable [] get(ColumnFamily family, ReadOptions options, byte[] key) {
        gets.increment();
        try {
            return db.get(handle(family), options, key);
        } catch (RocksDBException e) {
            throw new StoreException("read of " + family + " failed", e);
        }
    }

    RocksIterator iterator(ColumnFamily family, ReadOptions options) {
        seeks.increment();
        return db.newIterator(handle(family), options);
    }

    /** Ends a {@link ReadSnapshot}. */
    void release(SharedSnapshot base) {
        base.release();
        open.readLock().unlock();
    }

    private final class BufferTarget implements WriteBehind.Database {
        @Override
        public void write(Map<ColumnFamily, Change[]> changes) {
            RocksStore.this.write(changes);
        }

        @Override
        public Snapshot snapshot() {
            return db.getSnapshot();
        }

        @Override
        public void release(Snapshot snapshot) {
            db.releaseSnapshot(snapshot);
            snapshot.close();
        }
    }

    /** Writes changes that have already been encoded. */
    private void write(Map<ColumnFamily, Change[]> changes) {
        // The perf level is per thread. By default RocksDB counts every key comparison, which took a ninth of the apply
        // time.
        db.setPerfLevel(PerfLevel.DISABLE);
        changes.forEach((family, rows) -> writes.merge(family, TableWrites.of(rows), TableWrites::plus));
        Change[] messages = changes.get(ColumnFamily.MESSAGES);
        if (messages != null) {
            bodies.onWritten(messages);
        }
        run("write", () -> {
            for (ColumnFamily family : changes.keySet()) {
                if (!families.containsKey(family)) {
                    register(family, keep(db.createColumnFamily(descriptor(family))));
                }
            }
            try (WriteBatch batch = new WriteBatch(
                    EncodedChanges.toBatch(changes, family -> handle(family).getID()))) {
                db.write(writeOptions, batch);
            }
        });
    }

    static void run(String what, NativeCall call) {
        try {
            call.run();
        } catch (RocksDBException e) {
            throw new StoreException(what + " failed", e);
        }
    }

    private ColumnFamilyHandle handle(ColumnFamily family) {
        return families.getOrDefault(family, empty);
    }

    private <T extends AbstractNativeReference> T keep(T handle) {
        handles.push(handle);
        return handle;
    }

    private void closeHandles() {
        while (!handles.isEmpty()) {
            handles.pop().close();
        }
        settings.close();
    }

    /** A call into RocksDB. */
    @FunctionalInterface
    interface NativeCall {
        void run() throws RocksDBException;
    }
}
