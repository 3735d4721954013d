package io.peerlink.statemachine.snapshot;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * Verifies the checksums that RocksDB wrote into a table file. A file can exist for an hour before a manifest records its checksum, and
 * damage from that time would otherwise pass every later check.
 */
final class TableChecksums {
    private static final int BLOB_HEADER_BYTES = 30;
    private static final int BLOB_FOOTER_BYTES = 32;
    private static final int BLOB_MAGIC = 2_395_959;
    private static final int BLOB_VERSION = 1;
    /** A record starts with the sizes of its key and its value, an expiry time, the checksum of those fields, and that of its data. */
    private static final int RECORD_FIELD_BYTES = 3 * Long.BYTES;

    private static final int RECORD_HEADER_BYTES = RECORD_FIELD_BYTES + 2 * Integer.BYTES;
    private static final int BUFFER_BYTES = 1 << 16;

    private TableChecksums() {}

    /**
     * @param blobTableId RocksDB's id of the one table that has blob files
     * @throws DamagedFileException if a checksum is wrong
     */
    static void verify(Path table, int blobTableId) {
        try {
            if (table.toString().endsWith(".blob")) {
                verifyBlobs(table, blobTableId);
            } else {
                verifyBlocks(table);
            }
        } catch (IOException | RocksDBException e) {
            throw new CheckpointException(table + " cannot be read", e);
        }
    }

    private static void verifyBlocks(Path table) throws RocksDBException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Corruption) {
                throw new DamagedFileException(table, String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    /** RocksDB's Java API has no reader for blob files. */
    private static void verifyBlobs(Path file, int tableId) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long end = Files.size(file) - BLOB_FOOTER_BYTES;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            verifyBlobHeader(file, in.readNBytes(BLOB_HEADER_BYTES), tableId);
            long offset = BLOB_HEADER_BYTES;
            while (offset + RECORD_HEADER_BYTES <= end) {
                int fieldsCrc = maskedCrc(in, RECORD_FIELD_BYTES, buffer);
                ByteBuffer fields = littleEndian(buffer);
                long dataBytes = fields.getLong() + fields.getLong();
                ByteBuffer crcs = littleEndian(in.readNBytes(2 * Integer.BYTES));
                if (crcs.getInt() != fieldsCrc || crcs.getInt() != maskedCrc(in, dataBytes, buffer)) {
                    throw new DamagedFileException(file, "wrong checksum in the record at byte " + offset);
                }
                offset += RECORD_HEADER_BYTES + dataBytes;
            }
            if (offset != end) {
                throw new DamagedFileException(file, "its records do not end at the footer");
            }
            int footerCrc = maskedCrc(in, BLOB_FOOTER_BYTES - Integer.BYTES, buffer);
            if (littleEndian(buffer).getInt() != BLOB_MAGIC
                    || littleEndian(in.readNBytes(Integer.BYTES)).getInt() != footerCrc) {
                throw new DamagedFileException(file, "wrong checksum in the footer");
            }
        }
    }

    /** The header has no checksum. After the table's id come flags, a compression and two expiry times, none of which PeerLink uses. */
    private static void verifyBlobHeader(Path file, byte[] bytes, int tableId) {
        ByteBuffer header = littleEndian(bytes);
        boolean valid = bytes.length == BLOB_HEADER_BYTES
                && header.getInt() == BLOB_MAGIC
                && header.getInt() == BLOB_VERSION
                && header.getInt() == tableId
                && header.getShort() == 0
                && header.getLong() == 0
                && header.getLong() == 0;
        if (!valid) {
            throw new DamagedFileException(file, "its header is invalid");
        }
    }

    private static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads the bytes through the buffer, and returns their CRC-32C in the masked form that RocksDB stores. */
    private static int maskedCrc(InputStream in, long bytes, byte[] buffer) throws IOException {
        CRC32C crc = new CRC32C();
        for (long left = bytes; left > 0; left -= buffer.length) {
            crc.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
        }
        return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
    }
}
