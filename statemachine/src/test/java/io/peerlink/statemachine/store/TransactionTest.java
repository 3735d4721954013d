package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.peerlink.state.v1.ConversationRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares random changes and reads with a sorted map. Pending and stored rows must appear as one table. */
final class TransactionTest {
    /** A table whose rows are cached between entries. */
    private static final Table<ConversationRecord> TABLE =
            new Table<>(ColumnFamily.CONVERSATIONS, ConversationRecord.parser());
    /** A table whose rows are not cached. */
    private static final Table<ConversationRecord> UNCACHED =
            new Table<>(ColumnFamily.MESSAGES, ConversationRecord.parser());

    /** A table whose last keys are cached. */
    private static final Table<ConversationRecord> NUMBERED =
            new Table<>(ColumnFamily.ENDINGS, ConversationRecord.parser());

    /** A table whose next keys are cached. */
    private static final Table<ConversationRecord> POSITIONED =
            new Table<>(PositionCache.FAMILY, ConversationRecord.parser());

    private static final Table<ConversationRecord> SEAL =
            new Table<>(ColumnFamily.APPLIED, ConversationRecord.parser());
    private static final byte[] PREFIX = KeyCodec.prefix("k");
    private static final int KEYS = 2 * PositionCache.POSITIONS_MAX;
    /** Makes a row too large for the cache. */
    private static final String LARGE = "x".repeat(600);

    @TempDir
    Path directory;

    static List<Table<ConversationRecord>> tables() {
        return List.of(TABLE, UNCACHED, NUMBERED, POSITIONED);
    }

    @ParameterizedTest
    @MethodSource("tables")
    void readsPendingAndStoredRowsAsOne(Table<ConversationRecord> table) {
        Random random = new Random(1);
        TreeMap<Long, Long> expected = new TreeMap<>();
        // Reopen the store repeatedly, so that it also runs with an empty cache.
        for (int opening = 0; opening < 20; opening++) {
            try (RocksStore store = RocksStore.open(directory)) {
                runEntries(store, table, expected, random);
            }
        }
    }

    private static void runEntries(
            RocksStore store, Table<ConversationRecord> table, NavigableMap<Long, Long> expected, Random random) {
        for (int entry = 0; entry < 10; entry++) {
            NavigableMap<Long, Long> committed = new TreeMap<>(expected);
            Transaction transaction = store.begin();
            for (int step = 0; step < 30; step++) {
                long key = random.nextInt(KEYS);
                if (random.nextInt(5) < 2) {
                    expected.remove(key);
                    transaction.delete(table, key(key));
                } else {
                    long value = random.nextInt(1_000);
                    expected.put(key, value);
                    transaction.put(table, key(key), record(value));
                }
                compare(transaction, table, expected, random);
                // Taking a snapshot flushes the write buffer in the middle of the transaction.
                if (random.nextInt(100) == 0) {
                    compareSnapshot(store, table, committed, random);
                }
            }
            transaction.commit(SEAL, key(0), changes -> record(0));
            if (random.nextInt(4) == 0) {
                compareSnapshot(store, table, expected, random);
            }
        }
    }

    private static void compareSnapshot(
            RocksStore store, Table<ConversationRecord> table, NavigableMap<Long, Long> expected, Random random) {
        try (ReadSnapshot snapshot = store.snapshot()) {
            compare(snapshot, table, expected, random);
        }
    }

    @Test
    void seesItsOwnDeletionsDuringAScan() {
        try (RocksStore store = RocksStore.open(directory)) {
            Transaction transaction = store.begin();
            for (long key = 0; key < 10; key++) {
                transaction.put(TABLE, key(key), record(key));
            }
            transaction.commit(SEAL, key(0), changes -> record(0));
            Transaction second = store.begin();
            List<Long> seen = new ArrayList<>();
            second.scan(TABLE, key(0), key(10), row -> {
                seen.add(row.lastNumber());
                second.delete(TABLE, row.key());
                second.delete(TABLE, key(row.lastNumber() + 1));
                return true;
            });
            assertThat(seen).containsExactly(0L, 2L, 4L, 6L, 8L);
            assertThat(second.ceiling(TABLE, key(0), key(10))).isNull();
        }
    }

    @Test
    void abortedTransactionLeavesNoCachedLastKey() {
        try (RocksStore store = RocksStore.open(directory)) {
            Transaction broken = store.begin();
            broken.put(NUMBERED, key(7), record(7));
            assertThat(broken.lastNumber(NUMBERED, PREFIX)).isEqualTo(7);

            assertThat(store.begin().lastNumber(NUMBERED, PREFIX)).isZero();
        }
    }

    @Test
    void refusesSnapshotsAfterClose() {
        RocksStore store = RocksStore.open(directory);
        store.close();
        store.close();

        assertThatThrownBy(store::snapshot).isInstanceOf(StoreException.class).hasMessageContaining("closed");
    }

    private static void compare(
            Rows rows, Table<ConversationRecord> table, NavigableMap<Long, Long> expected, Random random) {
        long probe = random.nextInt(KEYS);
        long lowest = random.nextInt(KEYS);
        var value = rows.get(table, key(probe));
        assertThat(value == null ? null : (Long) value.getLastSequence()).isEqualTo(expected.get(probe));

        var floor = rows.floor(table, key(lowest), key(probe));
        Map.Entry<Long, Long> expectedFloor = expected.floorEntry(probe);
        boolean found = expectedFloor != null && expectedFloor.getKey() >= lowest;
        assertThat(floor == null ? null : (Long) floor.lastNumber())
                .isEqualTo(found && expectedFloor != null ? expectedFloor.getKey() : null);

        Map<Long, Long> scanned = new TreeMap<>();
        rows.scan(table, key(lowest), key(KEYS), row -> {
            scanned.put(row.lastNumber(), row.value().getLastSequence());
            return true;
        });
        assertThat(scanned).isEqualTo(expected.tailMap(lowest));

        // Most searches start low, so that a cached window lasts and overflows.
        long from = random.nextInt(10) == 0 ? probe : probe / 8;
        var next = rows.firstFrom(table, PREFIX, from);
        assertThat(next == null ? null : (Long) next.getLastSequence())
                .isEqualTo(expected.tailMap(from).values().stream().findFirst().orElse(null));

        // Scan near the last key, where the cached bound matters.
        long first = (long) KEYS - random.nextInt(6);
        List<Long> numbers = new ArrayList<>();
        rows.scanFrom(table, PREFIX, first, row -> numbers.add(row.lastNumber()));
        assertThat(numbers).containsExactlyElementsOf(expected.tailMap(first).keySet());
        if (random.nextInt(20) == 0) {
            assertThat(rows.lastNumber(table, PREFIX)).isEqualTo(expected.isEmpty() ? 0 : expected.lastKey());
        }
    }

    private static byte[] key(long number) {
        return KeyCodec.append(PREFIX, number);
    }

    private static ConversationRecord record(long value) {
        ConversationRecord.Builder record = ConversationRecord.newBuilder().setLastSequence(value);
        if (value % 10 == 0) {
            record.setUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(
                            99,
                            UnknownFieldSet.Field.newBuilder()
                                    .addLengthDelimited(ByteString.copyFromUtf8(LARGE))
                                    .build())
                    .build());
        }
        return record.build();
    }
}
