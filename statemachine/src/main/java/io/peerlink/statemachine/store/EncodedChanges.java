package io.peerlink.statemachine.store;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The changes of one entry as bytes, in table and key order: what is hashed is what is written. All rows lie in one array, one
 * behind the other, because a call for each costs more than its row: into RocksDB as well as for a checksum. Not thread-safe.
 */
final class EncodedChanges {
    /** Before each row: number of its table, lengths of key and value. */
    private static final int HEAD_BYTES = 3 * Integer.BYTES;

    private static final int DELETED = -1;

    /** RocksDB's {@code kTypeColumnFamilyDeletion} and {@code kTypeColumnFamilyValue}. */
    private static final byte DELETION = 4;

    private static final byte VALUE = 5;
    /** A family's number takes one byte, as there are fewer than 128; so does what is done with the row. */
    private static final int BATCH_ROW_BYTES = 2;

    private final byte[] rows;

    private EncodedChanges(byte[] rows) {
        this.rows = rows;
    }

    /** Encodes them; from then on each knows its bytes. */
    static EncodedChanges of(Map<ColumnFamily, Change[]> changes) {
        int bytes = 0;
        for (Change[] table : changes.values()) {
            for (Change change : table) {
                bytes += HEAD_BYTES + change.key().bytes().length + change.length();
            }
        }
        byte[] rows = new byte[bytes];
        CodedOutputStream output = CodedOutputStream.newInstance(rows);
        try {
            for (Map.Entry<ColumnFamily, Change[]> table : changes.entrySet()) {
                int family = table.getKey().number();
                for (Change change : table.getValue()) {
                    writeHead(family, change, output);
                    change.encode(rows, output);
                }
            }
            output.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("a row that is not as long as it says", e);
        }
        return new EncodedChanges(rows);
    }

    private static void writeHead(int family, Change change, CodedOutputStream output) throws IOException {
        byte[] key = change.key().bytes();
        writeInt(family, output);
        writeInt(key.length, output);
        writeInt(change.value() == null ? DELETED : change.length(), output);
        output.write(key, 0, key.length);
    }

    /** Big-endian. */
    private static void writeInt(int value, CodedOutputStream output) throws IOException {
        output.writeFixed32NoTag(Integer.reverseBytes(value));
    }

    int bytes() {
        return rows.length;
    }

    /**
     * CRC-32C and CRC-32, 64 bits, over table number, lengths of key and value (-1: deleted), key and value of each. Enough to
     * notice routers that differ by accident; nobody chooses what they write. The quick compiler has instructions for these
     * two and none for SHA-256, which took a third of the time of applying.
     */
    byte[] checksums() {
        CRC32C castagnoli = new CRC32C();
        castagnoli.update(rows, 0, rows.length);
        CRC32 ieee = new CRC32();
        ieee.update(rows, 0, rows.length);
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt((int) castagnoli.getValue())
                .putInt((int) ieee.getValue())
                .array();
    }

    /**
     * Encoded rows, perhaps of several entries, as RocksDB serialises a batch of writes (the head of its {@code write_batch.cc}): eight
     * bytes for it to fill in, the count, then for each row what is done, the column family, and key and value behind their lengths.
     *
     * @param familyId RocksDB's own number for a column family
     */
    static byte[] toBatch(Map<ColumnFamily, Change[]> changes, ToIntFunction<ColumnFamily> familyId) {
        int count = 0;
        int bytes = Long.BYTES + Integer.BYTES;
        for (Change[] table : changes.values()) {
            count += table.length;
            for (Change change : table) {
                bytes += BATCH_ROW_BYTES + withLength(change.key().bytes().length);
                bytes += change.value() == null ? 0 : withLength(change.length());
            }
        }
        byte[] batch = new byte[bytes];
        CodedOutputStream output = CodedOutputStream.newInstance(batch);
        try {
            output.writeFixed64NoTag(0);
            output.writeFixed32NoTag(count);
            for (Map.Entry<ColumnFamily, Change[]> table : changes.entrySet()) {
                int family = familyId.applyAsInt(table.getKey());
                for (Change change : table.getValue()) {
                    output.write(change.value() == null ? DELETION : VALUE);
                    output.writeUInt32NoTag(family);
                    output.writeByteArrayNoTag(change.key().bytes());
                    if (change.value() != null) {
                        output.writeUInt32NoTag(change.length());
                        change.copyTo(output);
                    }
                }
            }
            output.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("a batch that is not as long as its rows", e);
        }
        return batch;
    }

    private static int withLength(int bytes) {
        return CodedOutputStream.computeUInt32SizeNoTag(bytes) + bytes;
    }
}
