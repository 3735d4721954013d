package io.peerlink.statemachine.store;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyMetaData;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/**
 * Compacts one column family when a large share of its rows is deleted. RocksDB schedules compactions by the bytes written, and
 * tombstones are too small to trigger one. The work is split into key ranges, because checkpoints keep the input files of a compaction
 * on disk until they are replaced. One thread at a time.
 */
final class DeletedRowCompaction {
    /** A smaller family is not worth compacting. */
    private static final long FAMILY_BYTES_MIN = 4 << 20;
    /** Compaction starts at one tombstone for this many rows, which bounds the rows rewritten for each row deleted. */
    private static final long ROWS_PER_TOMBSTONE = 4;

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final @Nullable BlobFiles blobs;
    private final long stepBytes;
    /** The first key of the next step; null between passes over the family. */
    private byte @Nullable [] next;

    /**
     * @param blobs the family's blob files, if it can have any
     * @param stepBytes how many bytes of the deepest level one step rewrites, rounded up to whole files
     */
    DeletedRowCompaction(RocksDB db, ColumnFamilyHandle family, @Nullable BlobFiles blobs, long stepBytes) {
        this.blobs = blobs;
        this.db = db;
        this.family = family;
        this.stepBytes = stepBytes;
    }

    /** Compacts the next key range, if one is due and a copy of its files fits into the free space. Returns true if it did. */
    boolean step(long freeBytes) throws RocksDBException {
        return (isInPass() || isDue()) && compactNext(freeBytes) >= 0;
    }

    boolean mayHaveBlobs() {
        return blobs != null;
    }

    boolean isInPass() {
        return next != null;
    }

    /** Compacts the next key range, whether or not it is due. Returns the size of its input, or -1 if a copy would not fit. */
    long compactNext(long freeBytes) throws RocksDBException {
        if (blobs != null) {
            // The previous step changed the set of blob files.
            blobs.adjustCollection();
        }
        ColumnFamilyMetaData files = db.getColumnFamilyMetaData(family);
        byte[] first = next;
        byte[] last = endOfStep(files, first);
        long bytes = inputBytes(files, first, last) + (blobs == null ? 0 : blobs.movedBytesMax());
        if (bytes > freeBytes) {
            return -1;
        }
        // By default RocksDB leaves the last level alone, including tombstones that were moved there.
        try (CompactRangeOptions options =
                new CompactRangeOptions().setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)) {
            db.compactRange(family, first, last, options);
        }
        next = last == null ? null : Arrays.copyOf(last, last.length + 1);
        return bytes;
    }

    private boolean isDue() throws RocksDBException {
        if (blobs != null && blobs.adjustCollection()) {
            return true;
        }
        if (db.getLongProperty(family, "rocksdb.live-sst-files-size") + (blobs == null ? 0 : blobs.bytes())
                < FAMILY_BYTES_MIN) {
            return false;
        }
        Map<String, String> stored = db.getMapProperty(family, "rocksdb.aggregated-table-properties");
        long storedTombstones = Long.parseLong(stored.getOrDefault("num_deletions", "0"));
        long rows = Long.parseLong(stored.getOrDefault("num_entries", "0")) - storedTombstones;
        long tombstones = storedTombstones + db.getLongProperty(family, "rocksdb.num-deletes-active-mem-table");
        return tombstones > 0 && tombstones * ROWS_PER_TOMBSTONE >= rows;
    }

    /** Returns the last key of the step that begins at {@code first}, or null if the step reaches the end of the family. */
    private byte @Nullable [] endOfStep(ColumnFamilyMetaData files, byte @Nullable [] first) {
        // Files of level 0 overlap, so they cannot be split by key.
        List<SstFileMetaData> deepest = files.levels().stream()
                .filter(level -> level.level() > 0 && level.size() > 0)
                .max(Comparator.comparingInt(LevelMetaData::level))
                .map(LevelMetaData::files)
                .orElse(List.of());
        long bytes = 0;
        for (int i = 0; i < deepest.size() - 1; i++) {
            SstFileMetaData file = deepest.get(i);
            bytes += overlaps(file, first, null) ? file.size() : 0;
            if (bytes >= stepBytes) {
                return file.largestKey();
            }
        }
        return null;
    }

    private static long inputBytes(ColumnFamilyMetaData files, byte @Nullable [] first, byte @Nullable [] last) {
        return files.levels().stream()
                .flatMap(level -> level.files().stream())
                .filter(file -> overlaps(file, first, last))
                .mapToLong(SstFileMetaData::size)
                .sum();
    }

    private static boolean overlaps(SstFileMetaData file, byte @Nullable [] first, byte @Nullable [] last) {
        return (first == null || Arrays.compareUnsigned(file.largestKey(), first) >= 0)
                && (last == null || Arrays.compareUnsigned(file.smallestKey(), last) <= 0);
    }
}
