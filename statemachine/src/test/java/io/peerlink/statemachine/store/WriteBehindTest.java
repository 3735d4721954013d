package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Int64Value;
import com.google.protobuf.MessageLite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WriteBehindTest {
    /** A table whose rows are not cached. */
    private static final Table<Int64Value> TABLE = new Table<>(ColumnFamily.MESSAGES, Int64Value.parser());

    private static final Table<Int64Value> SEAL = new Table<>(ColumnFamily.APPLIED, Int64Value.parser());
    private static final byte[] KEY = KeyCodec.name("k");
    private static final int QUARTER = WriteBehind.BYTES_MAX / 4;

    @TempDir
    Path directory;

    private final List<MessageLite> written = new ArrayList<>();
    private boolean failing;
    private final WriteBehind writeBehind = new WriteBehind(tables -> {
        if (failing) {
            throw new StoreException("write failed");
        }
        tables.values().stream().flatMap(Arrays::stream).map(Change::value).forEach(written::add);
    });

    /** Applies an entry that sets one row and counts as a quarter of the write buffer. */
    private void apply(long value, Runnable meanwhile) {
        Changes overlay = Objects.requireNonNullElseGet(writeBehind.takeOverlay(), Changes::new);
        overlay.put(TABLE.family(), new Change(new RowKey(KEY), Int64Value.of(value)));
        meanwhile.run();
        writeBehind.add(overlay.inOrder(), QUARTER, overlay);
    }

    @Test
    void rowChangedByEveryEntryIsWrittenOncePerFlush() {
        for (long value = 1; value <= 9; value++) {
            apply(value, () -> {});
        }

        assertThat(written).containsExactly(Int64Value.of(4), Int64Value.of(8));
    }

    @Test
    void overlayIsReleasedEvenIfReadersFlushDuringEveryEntry() {
        for (long value = 1; value <= 4; value++) {
            apply(value, writeBehind::flush);
        }

        assertThat(writeBehind.takeOverlay()).isNull();
    }

    @Test
    void failedFlushKeepsTheBufferedRows() {
        apply(1, () -> {});
        failing = true;
        assertThatThrownBy(writeBehind::flush).isInstanceOf(StoreException.class);
        failing = false;
        writeBehind.flush();

        assertThat(written).containsExactly(Int64Value.of(1));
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

    @Test
    void concurrentReaderSeesAllCommittedEntriesAtomically() {
        int entries = 20_000;
        try (RocksStore store = RocksStore.open(directory)) {
            AtomicLong committed = new AtomicLong();
            CompletableFuture<Void> applying = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < entries; i++) {
                    committed.set(count(store));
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
