package io.peerlink.server.raft.storage;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Validates a segment of the Raft log before Ratis opens it.
 *
 * <p>A router that is killed during a write leaves a last entry that ends in Ratis' preallocated zeros. That entry was never acknowledged
 * and can be truncated. Any other damage may affect acknowledged entries. {@link StoredLog} decides what to do.
 *
 * <p>The pages of one sync reach the disk in any order. A power failure can therefore leave zeroed pages that are followed by complete
 * entries. That sync never finished, so no entry from the first torn one onwards was acknowledged. etcd's log detects torn entries in the
 * same way.
 *
 * <p>The format is Ratis 3.3.0's SegmentedRaftLogFormat: the header {@code RaftLog1}, the entries, and zeros to the end of the file. Each
 * entry has a varint length, its bytes, and a big-endian CRC-32C over both.
 */
final class SegmentFile {
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final int CHECKSUM_BYTES = 4;
    /** The unit in which the kernel writes to the disk. */
    private static final int PAGE_BYTES = 4096;
    /** Valid data may have up to this many zeros next to a page boundary by chance. */
    private static final int CHANCE_BYTES = 16;

    private static final int VARINT_BYTES_MAX = 5;
    private static final byte TERM_TAG = 1 << 3;
    private static final byte INDEX_TAG = 2 << 3;

    /** The state of a segment. */
    enum Tail {
        /** Every entry is complete. */
        CLEAN,
        /** Only the last write is incomplete. */
        UNFINISHED,
        /** The segment has other damage. */
        DAMAGED
    }

    /**
     * @param file the inspected segment
     * @param offset the start of the first bad entry, or the end of the entries if there is none
     * @param entries the number of complete entries before that offset
     */
    record Finding(Path file, Tail tail, long offset, long entries) {}

    private final byte[] bytes;

    private SegmentFile(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Validates the whole file. */
    static Finding inspect(Path file) {
        return read(file, entry -> {});
    }

    /** Validates the whole file, and passes the bytes of each complete entry before the first bad one to {@code entries}. */
    static Finding read(Path file, Consumer<ByteBuffer> entries) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            while (buffer.hasRemaining() && channel.read(buffer) >= 0) {
                // Reads until the buffer is full or the file ends.
            }
            return new SegmentFile(Arrays.copyOf(buffer.array(), buffer.position())).scan(file, entries);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private Finding scan(Path file, Consumer<ByteBuffer> read) {
        int end = lastNonZero() + 1;
        int headerPresent = Math.min(HEADER.length, end);
        if (!Arrays.equals(HEADER, 0, headerPresent, bytes, 0, headerPresent)) {
            return new Finding(file, Tail.DAMAGED, 0, 0);
        }
        int offset = HEADER.length;
        long entries = 0;
        while (offset < end) {
            int entryEnd = entryEnd(offset);
            if (entryEnd > 0 && entryEnd <= bytes.length && checksumMatches(offset, entryEnd)) {
                int first = skipVarint(offset);
                read.accept(ByteBuffer.wrap(bytes, first, entryEnd - CHECKSUM_BYTES - first));
                offset = entryEnd;
                entries++;
            } else {
                boolean unfinished = isPageMissing(offset, Math.min(entryEnd, end), end)
                        || (isTruncated(entryEnd, end)
                                && !completeEntryFollows(offset, end)
                                && !isCompleteButForLength(offset, end));
                return new Finding(file, unfinished ? Tail.UNFINISHED : Tail.DAMAGED, offset, entries);
            }
        }
        return new Finding(file, Tail.CLEAN, offset, entries);
    }

    /**
     * Returns true if the written data ends inside a bad entry. A complete entry ends with a checksum, which is zero in only one of four
     * billion cases.
     *
     * @param entryEnd the expected end of the entry; negative if its length is invalid
     * @param end the end of the written data
     */
    private static boolean isTruncated(int entryEnd, int end) {
        return end < entryEnd;
    }

    /**
     * Returns true if a bad entry contains an unwritten page. That is a run of zeros that ends at a page boundary, and starts at another
     * one or at the entry's first byte, which is never zero. Messages may contain zeros too, but rarely with this alignment.
     */
    private boolean isPageMissing(int offset, int entryEnd, int end) {
        int from = offset;
        do {
            int upTo = from;
            while (upTo < end && bytes[upTo] == 0) {
                upTo++;
            }
            int boundary = upTo - upTo % PAGE_BYTES;
            int hole = from == offset ? from : (from + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
            if (hole < boundary && hole - from < CHANCE_BYTES && upTo - boundary < CHANCE_BYTES) {
                return true;
            }
            from = upTo + 1;
        } while (from < entryEnd);
        return false;
    }

    /**
     * Returns true if a complete entry follows a bad one, which means that the bad entry's length is corrupt. Every entry starts with the
     * fields term (1) and index (2), so few offsets need a checksum computation.
     */
    private boolean completeEntryFollows(int badOffset, int end) {
        for (int offset = badOffset + 1; offset < end; offset++) {
            int entryEnd = entryEnd(offset);
            if (entryEnd > 0
                    && entryEnd <= end
                    && startsWithTermAndIndex(offset)
                    && checksumMatches(offset, entryEnd)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns true if the data from a bad entry to the end is one entry whose checksum matches once its length is corrected. The checksum
     * may end with zeros, which lie after the end of the written data.
     */
    private boolean isCompleteButForLength(int offset, int end) {
        for (int entryEnd = end; entryEnd < end + CHECKSUM_BYTES && entryEnd <= bytes.length; entryEnd++) {
            for (int prefix = 1; prefix <= VARINT_BYTES_MAX; prefix++) {
                int length = entryEnd - offset - prefix - CHECKSUM_BYTES;
                if (length > 0 && CodedOutputStream.computeUInt32SizeNoTag(length) == prefix) {
                    byte[] entry = Arrays.copyOfRange(bytes, offset, entryEnd);
                    for (int i = 0; i < prefix; i++) {
                        entry[i] = (byte) (((length >> (7 * i)) & 0x7f) | (i < prefix - 1 ? 0x80 : 0));
                    }
                    if (new SegmentFile(entry).checksumMatches(0, entry.length)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private boolean startsWithTermAndIndex(int offset) {
        int term = skipVarint(offset);
        if (term >= bytes.length || bytes[term] != TERM_TAG) {
            return false;
        }
        int index = skipVarint(term + 1);
        return index < bytes.length && bytes[index] == INDEX_TAG;
    }

    private int skipVarint(int offset) {
        int next = offset;
        while (next < bytes.length && bytes[next] < 0) {
            next++;
        }
        return next + 1;
    }

    /** Returns the end of the entry at this offset according to its length prefix, or -1 if the length is invalid. */
    private int entryEnd(int offset) {
        int length = 0;
        for (int i = 0; i < VARINT_BYTES_MAX && offset + i < bytes.length; i++) {
            int next = bytes[offset + i];
            length |= (next & 0x7f) << (7 * i);
            if (next >= 0) {
                long end = (long) offset + i + 1 + length + CHECKSUM_BYTES;
                return length > 0 && end <= Integer.MAX_VALUE ? (int) end : -1;
            }
        }
        return -1;
    }

    private boolean checksumMatches(int offset, int entryEnd) {
        int checksumAt = entryEnd - CHECKSUM_BYTES;
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, offset, checksumAt - offset);
        return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(checksumAt);
    }

    private int lastNonZero() {
        int i = bytes.length - 1;
        while (i >= 0 && bytes[i] == 0) {
            i--;
        }
        return i;
    }
}
