package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Tests that a read skips no tombstones outside its key range. It uses RocksDB's counters instead of timing. */
final class StoredRangeTest {
    private static final Table<Empty> TABLE = new Table<>(ColumnFamily.OUTCOMES, Empty.parser());
    private static final Table<Empty> SEAL = new Table<>(ColumnFamily.APPLIED, Empty.parser());
    private static final Empty ROW = Empty.getDefaultInstance();
    private static final int DELETED = 1_000;
    private static final byte[] BOB = KeyCodec.prefix("bob");
    private static final byte[] AFTER_BOB = KeyCodec.endOf(BOB);

    @TempDir
    Path directory;

    private RocksStore store;
    /** The perf counters are per thread, so any open database can report them. */
    private RocksDB counting;

    @BeforeEach
    void deleteRowsOnBothSidesOfBob(@TempDir Path other) throws RocksDBException {
        store = RocksStore.open(directory);
        counting = RocksDB.open(other.toString());
        commit(transaction -> {
            for (int i = 0; i < DELETED; i++) {
                transaction.delete(TABLE, KeyCodec.numbered("alice", i));
                transaction.delete(TABLE, KeyCodec.numbered("carol", i));
            }
        });
        store.flush();
    }

    @AfterEach
    void close() {
        counting.setPerfLevel(PerfLevel.DISABLE);
        counting.close();
        store.close();
    }

    @Test
    void transactionDoesNotScanAdjacentTombstones() {
        assertStaysWithBob(store.begin());
    }

    @Test
    void snapshotDoesNotScanAdjacentTombstones() {
        try (ReadSnapshot snapshot = store.snapshot()) {
            assertStaysWithBob(snapshot);
        }
    }

    @Test
    void bufferedRowIsFoundWithoutScanningTombstones() {
        byte[] carol = KeyCodec.prefix("carol");
        commit(transaction -> transaction.put(TABLE, KeyCodec.append(carol, DELETED), ROW));
        Transaction next = store.begin();

        assertThat(tombstonesSkippedBy(() -> assertThat(
                                next.floorKey(TABLE, carol, KeyCodec.append(carol, DELETED + 1)))
                        .isEqualTo(KeyCodec.append(carol, DELETED))))
                .isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"DELIVERED_MARKS", "READ_MARKS"})
    void watermarkIsLookedUpOnce(ColumnFamily family) {
        assertReadsOnce(family, (rows, table) -> rows.lastNumber(table, BOB));
    }

    @Test
    void absenceOfEndingsIsCached() {
        assertReadsOnce(ColumnFamily.ENDINGS, (rows, table) -> rows.scanFrom(table, BOB, 1, row -> true));
    }

    /** Checks that only the first read reaches RocksDB. A tombstone in the range makes each such read visible in the counter. */
    private void assertReadsOnce(ColumnFamily family, BiConsumer<Rows, Table<Empty>> read) {
        Table<Empty> table = new Table<>(family, Empty.parser());
        commit(transaction -> transaction.delete(table, KeyCodec.append(BOB, 5)));
        store.flush();

        commit(transaction -> assertThat(tombstonesSkippedBy(() -> read.accept(transaction, table)))
                .isPositive());
        commit(transaction -> assertThat(tombstonesSkippedBy(() -> read.accept(transaction, table)))
                .isZero());
    }

    private void assertStaysWithBob(Rows rows) {
        assertThat(tombstonesSkippedBy(() -> rows.ceiling(TABLE, KeyCodec.prefix("alice"), AFTER_BOB)))
                .as("tombstones inside the range are counted")
                .isEqualTo(DELETED);
        assertThat(tombstonesSkippedBy(() -> rows.ceiling(TABLE, BOB, AFTER_BOB)))
                .isZero();
        assertThat(tombstonesSkippedBy(() -> rows.floor(TABLE, BOB, KeyCodec.append(BOB, 1))))
                .isZero();
        assertThat(tombstonesSkippedBy(() -> rows.floorKey(TABLE, BOB, KeyCodec.append(BOB, 1))))
                .isZero();
    }

    private long tombstonesSkippedBy(Runnable read) {
        counting.setPerfLevel(PerfLevel.ENABLE_COUNT);
        PerfContext counts = counting.getPerfContext();
        counts.reset();
        read.run();
        return counts.getInternalDeleteSkippedCount();
    }

    private void commit(Consumer<Transaction> changes) {
        Transaction transaction = store.begin();
        changes.accept(transaction);
        transaction.commit(SEAL, BOB, checksums -> ROW);
    }
}
