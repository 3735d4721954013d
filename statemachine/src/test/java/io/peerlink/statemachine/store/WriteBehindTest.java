package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Int64Value;
import com.google.protobuf.MessageLite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Snapshot;

final class WriteBehindTest {
    /** A table whose rows are not cached. */
    private static final Table<Int64Value> TABLE = new Table<>(ColumnFamily.MESSAGES, Int64Value.parser());

    private static final Table<Int64Value> SEAL = new Table<>(ColumnFamily.APPLIED, Int64Value.parser());
    private static final byte[] KEY = KeyCodec.name("k");

    @TempDir
    Path directory;

    private final ExecutorService writer = Executors.newSingleThreadExecutor();

    @AfterEach
    void stopWriter() {
        writer.shutdown();
    }

    @Test
    void rowChangedByEveryEntryIsWrittenOncePerFlush() {
        try (RocksStore store = RocksStore.open(directory)) {
            for (int i = 0; i < 9; i++) {
                count(store);
            }
            store.flush();

            assertThat(store.operations().puts()).as("the row and the seal").isEqualTo(2);
        }
    }

    @Test
    void bufferOfOverwrittenRowsIsWrittenWhenItIsFull() {
        try (RocksStore store = RocksStore.open(directory)) {
            byte[] key = new byte[WriteBehind.BYTES_MAX / 8];
            for (int i = 0; i < 7; i++) {
                commit(store, transaction -> transaction.put(TABLE, key, Int64Value.of(1)));
            }
            assertThat(store.operations().puts()).isZero();

            commit(store, transaction -> transaction.put(TABLE, key, Int64Value.of(1)));

            assertThat(store.operations().puts()).isEqualTo(2);
        }
    }

    @Test
    void bufferWithoutOverwritesIsWrittenEarly() {
        try (RocksStore store = RocksStore.open(directory)) {
            byte[] key = new byte[WriteBehind.BYTES_MAX_WITHOUT_OVERWRITES];
            commit(store, transaction -> transaction.put(TABLE, key, Int64Value.of(1)));

            assertThat(store.operations().puts()).isEqualTo(2);
        }
    }

    @Test
    void rowInsertedAndDeletedWhileBufferedNeverReachesTheDatabase() {
        try (RocksStore store = RocksStore.open(directory)) {
            commit(store, transaction -> transaction.insert(TABLE, KEY, Int64Value.of(1)));
            commit(store, transaction -> transaction.delete(TABLE, KEY));
            store.flush();

            assertThat(store.operations()).as("only the seal").isEqualTo(new StoreOperations(0, 0, 1, 0));
        }
    }

    @Test
    void storedRowStaysDeletedIfItIsInsertedAndDeletedAgain() {
        try (RocksStore store = RocksStore.open(directory)) {
            commit(store, transaction -> transaction.insert(TABLE, KEY, Int64Value.of(1)));
            store.flush();
            commit(store, transaction -> {
                transaction.delete(TABLE, KEY);
                transaction.insert(TABLE, KEY, Int64Value.of(2));
            });
            commit(store, transaction -> transaction.delete(TABLE, KEY));
            store.flush();

            try (ReadSnapshot rows = store.snapshot()) {
                assertThat(rows.get(TABLE, KEY)).isNull();
            }
        }
    }

    @Test
    void snapshotWritesNothingAndIgnoresLaterEntriesAndFlushes() {
        try (RocksStore store = RocksStore.open(directory)) {
            count(store);
            try (ReadSnapshot rows = store.snapshot()) {
                assertThat(store.operations().puts()).isZero();
                count(store);
                commit(store, transaction -> transaction.put(TABLE, KeyCodec.name("later"), Int64Value.of(7)));
                store.flush();

                List<Long> values = new ArrayList<>();
                rows.scan(
                        TABLE,
                        new byte[0],
                        KeyCodec.name("z"),
                        row -> values.add(row.value().getValue()));
                assertThat(values).containsExactly(1L);
            }
        }
    }

    @Test
    void recentChangesIncludeTheLastEntryAfterAFlush() {
        try (RocksStore store = RocksStore.open(directory)) {
            count(store);
            store.flush();
            StoreOperations before = store.operations();

            assertThat(value(store.recentChanges(), TABLE)).isEqualTo(1);
            assertThat(store.operations()).isEqualTo(before);
        }
    }

    @Test
    void failedFlushKeepsTheBufferedRows() {
        RecordingDatabase database = new RecordingDatabase();
        WriteBehind writeBehind = new WriteBehind(database);
        add(writeBehind, 1);
        database.failing = true;
        assertThatThrownBy(writeBehind::flush).isInstanceOf(StoreException.class);
        database.failing = false;
        writeBehind.flush();

        assertThat(database.written).containsExactly(Int64Value.of(1));
    }

    @Test
    void rowsStayReadableDuringABackgroundWriteAndAFlushWaitsForIt() {
        RecordingDatabase database = new RecordingDatabase();
        WriteBehind writeBehind = new WriteBehind(database);

        CompletableFuture<Void> stall = new CompletableFuture<>();
        writer.execute(stall::join);
        writeBehind.writeOn(writer);
        add(writeBehind, 1);
        writeBehind.startFlush();
        Overlay pinned = writeBehind.pin().unwritten();
        add(writeBehind, 2);
        CompletableFuture<Void> closed = CompletableFuture.runAsync(writeBehind::close);
        Change seen = pinned.get(TABLE.family(), new RowKey(KEY));
        stall.complete(null);
        closed.join();

        assertThat(seen).extracting(Change::value).isEqualTo(Int64Value.of(1));
        assertThat(database.written).containsExactly(Int64Value.of(1), Int64Value.of(2));
    }

    @Test
    void failedBackgroundWriteFailsEveryLaterFlush() {
        RecordingDatabase database = new RecordingDatabase();
        WriteBehind writeBehind = new WriteBehind(database);
        writeBehind.writeOn(writer);
        database.failing = true;
        add(writeBehind, 1);
        writeBehind.startFlush();

        assertThatThrownBy(writeBehind::startFlush)
                .isInstanceOf(StoreException.class)
                .hasRootCauseMessage("write failed");
        database.failing = false;
        assertThatThrownBy(writeBehind::close).isInstanceOf(StoreException.class);
    }

    private static void add(WriteBehind writeBehind, long value) {
        writeBehind.add(
                Map.of(TABLE.family(), new Change[] {new Change(new RowKey(KEY), Int64Value.of(value), false)}), 1);
    }

    private static final class RecordingDatabase implements WriteBehind.Database {
        private final List<MessageLite> written = new ArrayList<>();
        private boolean failing;

        @Override
        public void write(Map<ColumnFamily, Change[]> tables) {
            if (failing) {
                throw new StoreException("write failed");
            }
            tables.values().stream().flatMap(Arrays::stream).map(Change::value).forEach(written::add);
        }

        @Override
        @SuppressWarnings("NullAway") // Nothing reads the snapshot, and only RocksDB can create one.
        public Snapshot snapshot() {
            return null;
        }

        @Override
        public void release(Snapshot snapshot) {}
    }

    @Test
    void abortedEntryLeavesNoChanges() {
        try (RocksStore store = RocksStore.open(directory)) {
            count(store);
            Transaction broken = store.begin();
            broken.put(TABLE, KEY, Int64Value.of(99));

            assertThat(count(store)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void concurrentReaderSeesAllCommittedEntriesAtomically(boolean writerThread) {
        int entries = 10_000;
        try (RocksStore store = RocksStore.open(directory)) {
            if (writerThread) {
                store.writeOn(writer);
            }
            AtomicLong committed = new AtomicLong();
            CompletableFuture<Void> applying = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < entries; i++) {
                    committed.set(count(store));
                    if (i % 7 == 0) {
                        store.startFlush();
                    }
                }
            });
            try {
                do {
                    long before = committed.get();
                    try (ReadSnapshot rows = store.snapshot()) {
                        assertThat(value(rows, TABLE))
                                .isEqualTo(value(rows, SEAL))
                                .isGreaterThanOrEqualTo(before);
                    }
                } while (!applying.isDone());
            } finally {
                applying.join();
            }
            assertThat(committed).hasValue(entries);
        }
    }

    private static void commit(RocksStore store, Consumer<Transaction> changes) {
        Transaction transaction = store.begin();
        changes.accept(transaction);
        transaction.commit(SEAL, KEY, checksums -> Int64Value.of(0));
    }

    private static long count(RocksStore store) {
        Transaction transaction = store.begin();
        Int64Value next = Int64Value.of(value(transaction, TABLE) + 1);
        transaction.put(TABLE, KEY, next);
        transaction.commit(SEAL, KEY, changes -> next);
        return next.getValue();
    }

    private static long value(Rows rows, Table<Int64Value> table) {
        Int64Value row = rows.get(table, KEY);
        return row == null ? 0 : row.getValue();
    }
}
