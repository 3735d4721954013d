package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.peerlink.statemachine.FileSearch;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreDiskUseTest {
    private static final Table<BytesValue> TABLE = new Table<>(ColumnFamily.MESSAGES, BytesValue.parser());
    private static final Table<BytesValue> SEAL = new Table<>(ColumnFamily.APPLIED, BytesValue.parser());
    private static final BytesValue ROW = BytesValue.of(incompressible(100_000));
    private static final int ROWS = 100;

    @TempDir
    private Path directory;

    @Test
    void compactionFreesDeletedRowsAndKeepsTheOthers() {
        try (RocksStore store = RocksStore.open(directory.resolve("live"))) {
            commit(store, rows -> IntStream.range(0, ROWS).forEach(i -> rows.put(TABLE, key(i), ROW)));
            checkpoint(store);
            commit(store, rows -> IntStream.range(0, 10).forEach(i -> rows.delete(TABLE, key(i))));
            assertThat(store.compactDeletedRows(Long.MAX_VALUE))
                    .as("a tenth is deleted")
                    .isFalse();

            commit(store, rows -> IntStream.range(10, 90).forEach(i -> rows.delete(TABLE, key(i))));
            assertThat(store.compactDeletedRows(1_000_000))
                    .as("too little free space")
                    .isFalse();
            assertThat(store.compactDeletedRows(Long.MAX_VALUE)).isTrue();

            assertThat(store.use().tableBytes()).isLessThan(1_100_000);
            assertThat(store.compactDeletedRows(Long.MAX_VALUE)).isFalse();
            try (ReadSnapshot rows = store.snapshot()) {
                assertThat(IntStream.range(0, ROWS).filter(i -> rows.get(TABLE, key(i)) != null))
                        .containsExactlyElementsOf(
                                IntStream.range(90, ROWS).boxed().toList());
            }
        }
    }

    @Test
    void blobFilesAreCountedAndFreedAlthoughSomeOfTheirRowsRemain() {
        Path live = directory.resolve("live");
        try (RocksStore store = RocksStore.open(live)) {
            store.enableBlobFiles();
            commit(store, rows -> IntStream.range(0, 2 * ROWS).forEach(i -> rows.put(TABLE, key(i), ROW)));
            checkpoint(store);
            commit(store, rows -> IntStream.range(ROWS, 2 * ROWS).forEach(i -> rows.delete(TABLE, key(i))));
            assertThat(store.compactDeletedRows(Long.MAX_VALUE)).isTrue();
            assertThat(live.toFile().list()).anyMatch(name -> name.endsWith(".blob"));
            assertThat(store.use().tableBytes()).isBetween(10_000_000L, 10_200_000L);

            commit(store, rows -> IntStream.range(10, ROWS).forEach(i -> rows.delete(TABLE, key(i))));
            assertThat(store.compactDeletedRows(Long.MAX_VALUE))
                    .as("drops the keys")
                    .isTrue();
            assertThat(store.compactDeletedRows(500_000))
                    .as("too little free space")
                    .isFalse();
            assertThat(store.compactDeletedRows(2_000_000))
                    .as("moves the remaining rows")
                    .isTrue();

            assertThat(store.use().tableBytes()).isLessThan(1_100_000);
            assertThat(store.compactDeletedRows(Long.MAX_VALUE)).isFalse();
            store.copyTo(directory.resolve("copy"));
        }
        try (RocksStore copy = RocksStore.open(directory.resolve("copy"));
                ReadSnapshot rows = copy.snapshot()) {
            assertThat(IntStream.range(0, ROWS).filter(i -> ROW.equals(rows.get(TABLE, key(i)))))
                    .containsExactlyElementsOf(IntStream.range(0, 10).boxed().toList());
        }
    }

    @Test
    void flushesWriteBlobFilesOnlyWhileLargeRowsAreFrequent() {
        Path live = directory.resolve("live");
        try (RocksStore store = RocksStore.open(live)) {
            store.enableBlobFiles();
            writeEnoughForBlobsAtFlush(store);
            assertThat(filesAfterFlush(store, "during the load"))
                    .singleElement()
                    .asString()
                    .endsWith(".blob");
            assertThat(filesAfterFlush(store, "after the load"))
                    .singleElement()
                    .asString()
                    .endsWith(".sst");
        }
    }

    @Test
    void flushesWriteNoBlobFilesBeforeTheClusterFormatAllowsThem() {
        try (RocksStore store = RocksStore.open(directory.resolve("live"))) {
            writeEnoughForBlobsAtFlush(store);
            assertThat(filesAfterFlush(store, "during the load"))
                    .singleElement()
                    .asString()
                    .endsWith(".sst");
        }
    }

    @Test
    void aPurgeRemovesADeletedRowFromTheBlobFileOfAFlush() {
        try (RocksStore store = RocksStore.open(directory.resolve("live"))) {
            store.enableBlobFiles();
            writeEnoughForBlobsAtFlush(store);
            commit(store, rows -> rows.put(TABLE, KeyCodec.name("neighbour"), ROW));
            assertThat(filesAfterFlush(store, "a secret"))
                    .singleElement()
                    .asString()
                    .endsWith(".blob");
            commit(store, rows -> rows.delete(TABLE, KeyCodec.name("marked")));

            await().until(() -> store.purge(1, Long.MAX_VALUE));

            store.copyTo(directory.resolve("copy"));
            assertThat(FileSearch.namesWith(directory.resolve("copy"), "a secret"))
                    .isEmpty();
            try (ReadSnapshot rows = store.snapshot()) {
                assertThat(rows.get(TABLE, KeyCodec.name("neighbour"))).isEqualTo(ROW);
            }
        }
    }

    /** Overwrites one row, so that the tables stay small. */
    private void writeEnoughForBlobsAtFlush(RocksStore store) {
        for (long bytes = 0;
                bytes <= BlobFiles.AT_FLUSH_BYTES_MIN;
                bytes += ROW.getValue().size()) {
            commit(store, rows -> rows.put(TABLE, key(0), ROW));
        }
        checkpoint(store);
    }

    /** Stores a large row with this text, takes a checkpoint, and returns the files that hold the text. */
    private List<String> filesAfterFlush(RocksStore store, String text) {
        BytesValue row = BytesValue.of(ByteString.copyFromUtf8(text).concat(ROW.getValue()));
        commit(store, rows -> rows.put(TABLE, KeyCodec.name("marked"), row));
        checkpoint(store);
        return FileSearch.namesWith(directory.resolve("live"), text);
    }

    /** The MANIFEST names the first and last key of every flushed file, so long keys fill it with few flushes. */
    @Test
    void theManifestDoesNotGrowWithEveryFlush() {
        Path copy = directory.resolve("copy");
        try (RocksStore store = RocksStore.open(directory.resolve("live"))) {
            for (int round = 0; round < 40; round++) {
                commit(store, rows -> rows.put(TABLE, new byte[20_000], BytesValue.getDefaultInstance()));
                // The limit rises with the number of live files. A purge leaves one, without a background compaction.
                assertThat(store.purge(round, Long.MAX_VALUE)).isTrue();
                // Unlike a checkpoint, the live directory can still hold a replaced MANIFEST.
                store.copyTo(copy);

                File[] manifests = copy.toFile().listFiles((parent, name) -> name.startsWith("MANIFEST"));
                assertThat(manifests).hasSize(1);
                assertThat(manifests[0].length()).as("round %d", round).isLessThan(1_200_000);
                CheckpointFiles.delete(copy);
            }
        }
    }

    @Test
    void aPurgeRemovesDeletedKeysFromTheManifest() {
        Path live = directory.resolve("live");
        try (RocksStore store = RocksStore.open(live)) {
            commit(store, rows -> rows.put(TABLE, KeyCodec.name("secret"), BytesValue.getDefaultInstance()));
            checkpoint(store);
            commit(store, rows -> rows.delete(TABLE, KeyCodec.name("secret")));

            assertThat(store.purge(1, Long.MAX_VALUE)).isTrue();

            store.copyTo(directory.resolve("copy"));
            assertThat(FileSearch.namesWith(directory.resolve("copy"), "secret"))
                    .isEmpty();
            await().untilAsserted(() -> assertThat(live.toFile().list((parent, name) -> name.startsWith("MANIFEST")))
                    .hasSize(1));
        }
    }

    private static byte[] key(int number) {
        return KeyCodec.numbered("conversation", number);
    }

    private static void commit(RocksStore store, Consumer<Transaction> changes) {
        Transaction transaction = store.begin();
        changes.accept(transaction);
        transaction.commit(SEAL, key(0), changed -> BytesValue.getDefaultInstance());
        store.flush();
    }

    private void checkpoint(RocksStore store) {
        store.copyTo(directory.resolve("checkpoint"));
        CheckpointFiles.delete(directory.resolve("checkpoint"));
    }

    private static ByteString incompressible(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
