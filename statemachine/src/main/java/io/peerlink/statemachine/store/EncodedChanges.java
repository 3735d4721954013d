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
 * The encoded changes of one entry, in table and key order. The same bytes are hashed and written. All rows share one array, because the
 * overhead of a JNI or checksum call per row would exceed the cost of the row itself. Not thread-safe.
 */
final class EncodedChanges {
    /** The size of each row's header: table number, key length and value length. */
    private static final int HEADER_BYTES = 3 * Integer.BYTES;

    private static final int DELETED = -1;

    /** RocksDB's {@code kTypeColumnFamilyDeletion} and {@code kTypeColumnFamilyValue}. */
    private static final byte DELETION = 4;

    private static final byte VALUE = 5;
    /** One byte for the operation, and one for the family id, which is below 128. */
    private static final int BATCH_ROW_BYTES = 2;

    private final byte[] rows;

    private EncodedChanges(byte[] rows) {
        this.rows = rows;
    }

    /** Encodes the changes. Each change keeps a reference to its encoded value. */
    static EncodedChanges of(Map<ColumnFamily, Change[]> changes) {
        int bytes = 0;
        for (Change[] table : changes.values()) {
            for (Change change : table) {
                bytes += HEADER_BYTES + change.key().bytes().length + change.length();
            }
        }
        byte[] rows = new byte[bytes];
        CodedOutputStream output = CodedOutputStream.newInstance(rows);
        try {
            for (Map.Entry<ColumnFamily, Change[]> table : changes.entrySet()) {
                int family = table.getKey().number();
                for (Change change : table.getValue()) {
                    writeHeader(family, change, output);
                    change.encode(rows, output);
                }
            }
            output.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException("a row that is not as long as it says", e);
        }
        return new EncodedChanges(rows);
    }

    private static void writeHeader(int family, Change change, CodedOutputStream output) throws IOException {
        byte[] key = change.key().bytes();
        writeInt(family, output);
        writeInt(key.length, output);
        writeInt(change.value() == null ? DELETED : change.length(), output);
        output.write(key, 0, key.length);
    }

    /** Writes a big-endian int. */
    private static void writeInt(int value, CodedOutputStream output) throws IOException {
        output.writeFixed32NoTag(Integer.reverseBytes(value));
    }

    int bytes() {
        return rows.length;
    }

    /**
     * Returns the CRC-32C and the CRC-32 of the encoded rows, 64 bits in total. Each row contributes its table number, key length, value
     * length (-1 for a deletion), key and value. This detects accidental divergence; malicious routers are out of scope. The C1 compiler
     * has intrinsics for both checksums but none for SHA-256, which took a third of the apply time.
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
     * Serializes the encoded rows of one or more entries in RocksDB's WriteBatch format (see {@code write_batch.cc}): eight bytes for the
     * sequence number, the row count, and for each row the operation, the column family, and the length-prefixed key and value.
     *
     * @param familyId returns RocksDB's id of a column family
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
