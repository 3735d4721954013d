package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

final class EncodedChangesTest {
    /** These sizes cover the boundaries of the varint length prefix, at 128 and 16,384. */
    private static final int[] SIZES = {0, 1, 100, 127, 128, 16_383, 16_384, 3_000_000};

    @TempDir
    private Path directory;

    /** Detects a RocksDB version with a different WriteBatch format, which would misread the hand-built batches. */
    @Test
    void batchMatchesRocksDbSerialization() throws RocksDBException {
        RocksDB.loadLibrary();
        List<ColumnFamilyHandle> families = new ArrayList<>();
        try (DBOptions options = new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
                RocksDB db = RocksDB.open(
                        options,
                        directory.toString(),
                        List.of(
                                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY),
                                new ColumnFamilyDescriptor("some".getBytes(StandardCharsets.UTF_8))),
                        families);
                WriteBatch theirs = new WriteBatch()) {
            assertThat(db.isOwningHandle()).isTrue();
            ColumnFamilyHandle some = families.get(1);
            Changes changes = new Changes();
            for (int size : SIZES) {
                byte[] key = new byte[size];
                changes.put(ColumnFamily.MESSAGES, new Change(new RowKey(key), bytes(size), false));
                theirs.put(some, key, bytes(size).toByteArray());
            }
            for (int size : SIZES) {
                changes.put(ColumnFamily.INBOX, new Change(new RowKey(new byte[size]), null, false));
                theirs.delete(some, new byte[size]);
            }
            var rows = changes.inOrder();
            EncodedChanges.of(rows);

            assertThat(EncodedChanges.toBatch(rows, family -> some.getID())).isEqualTo(theirs.data());
            families.forEach(ColumnFamilyHandle::close);
        }
    }

    private static BytesValue bytes(int size) {
        return BytesValue.of(ByteString.copyFrom(new byte[size]));
    }
}
