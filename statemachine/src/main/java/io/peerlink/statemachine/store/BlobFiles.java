package io.peerlink.statemachine.store;

import java.io.File;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Stores the large rows of one table in blob files (BlobDB), so that compaction rewrites only their keys. Thread-safe.
 *
 * <p>History is deleted by age, so most blob files become empty, and RocksDB deletes them. A pending message or a dead letter keeps its
 * whole file, however. RocksDB's garbage collection frees such files, but it moves the oldest blobs in every compaction, even if none is
 * deleted. It is therefore enabled only while there is much garbage.
 */
final class BlobFiles {
    private static final long ROW_BYTES_MIN = 1 << 10;
    private static final long FILE_BYTES = 32 << 20;

    /** One compaction moves the live rows of at most this many bytes of blob files, so that it fits the disk reserve. */
    private static final long MOVED_BYTES_MAX = 256 << 20;

    private static final long GARBAGE_BYTES_MIN = 4 << 20;
    private static final double GARBAGE_SHARE_MAX = 0.25;

    /** Flushes write blob files if at least this many bytes of large rows were written between the last two checkpoints. */
    static final long AT_FLUSH_BYTES_MIN = 32 << 20;

    private final RocksDB db;
    private final ColumnFamilyHandle family;
    private final long collectedBytesMax;

    /** The share of the blob files, oldest first, whose rows a compaction moves. */
    private double collectedShare;

    private boolean collectingAll;
    private boolean atFlush;

    /** The size of the large rows since the last checkpoint. */
    private final AtomicLong largeBytes = new AtomicLong();

    BlobFiles(RocksDB db, ColumnFamilyHandle family) {
        this(db, family, MOVED_BYTES_MAX);
    }

    BlobFiles(RocksDB db, ColumnFamilyHandle family, long collectedBytesMax) {
        this.collectedBytesMax = collectedBytesMax;
        this.db = db;
        this.family = family;
    }

    /** Makes later compactions write blob files. */
    synchronized void enable() throws RocksDBException {
        db.setOptions(
                family,
                MutableColumnFamilyOptions.builder()
                        .setEnableBlobFiles(true)
                        .setMinBlobSize(ROW_BYTES_MIN)
                        .setBlobFileSize(FILE_BYTES)
                        .setBlobFileStartingLevel(atFlush ? 0 : 1)
                        .build());
    }

    void onWritten(Change[] rows) {
        long bytes = 0;
        for (Change row : rows) {
            bytes += row.length() >= ROW_BYTES_MIN ? row.length() : 0;
        }
        largeBytes.addAndGet(bytes);
    }

    /**
     * Decides whether flushes write blob files until the next checkpoint. That saves one copy of each large row. With few such rows,
     * however, every checkpoint would add a small file.
     */
    synchronized void onCheckpoint() throws RocksDBException {
        boolean many = largeBytes.getAndSet(0) >= AT_FLUSH_BYTES_MIN;
        if (many != atFlush) {
            db.setOptions(
                    family,
                    MutableColumnFamilyOptions.builder()
                            .setBlobFileStartingLevel(many ? 0 : 1)
                            .build());
            atFlush = many;
        }
    }

    /** Returns the size of the live blob files, including their garbage. */
    long bytes() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.live-blob-file-size");
    }

    /** Turns garbage collection on or off according to the amount of garbage. Returns true if it is on. */
    synchronized boolean adjustCollection() throws RocksDBException {
        long bytes = bytes();
        long garbage = garbageBytes();
        boolean collects = collectingAll || (garbage >= GARBAGE_BYTES_MIN && garbage >= bytes * GARBAGE_SHARE_MAX);
        double share = collectingAll ? 1 : collects ? boundedShare(bytes) : 0;
        if (share != collectedShare) {
            db.setOptions(
                    family,
                    MutableColumnFamilyOptions.builder()
                            .setEnableBlobGarbageCollection(collects)
                            .setBlobGarbageCollectionAgeCutoff(share)
                            .build());
            collectedShare = share;
        }
        return collects;
    }

    /** Returns a share that covers at most the bound. RocksDB multiplies it by the number of files, and rounds down. */
    private double boundedShare(long bytes) throws RocksDBException {
        long[] sizes = fileSizes();
        int count = 0;
        long room = collectedBytesMax;
        while (count < sizes.length && sizes[count] <= room) {
            room -= sizes[count++];
        }
        if (count == sizes.length) {
            return 1;
        }
        // If the oldest files are small, their share would cover many large files once a compaction has freed them.
        return Math.min((count + 0.5) / sizes.length, (double) collectedBytesMax / bytes);
    }

    /** Returns the sizes of the live blob files, oldest first. No other table has any. A file that was just deleted has the size 0. */
    private long[] fileSizes() throws RocksDBException {
        return db.getLiveFiles(false).files.stream()
                .filter(name -> name.endsWith(".blob"))
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .mapToLong(name -> new File(db.getName(), name).length())
                .toArray();
    }

    /** While set, a compaction moves all live rows in its key range to new files, so that a full pass frees every older file. */
    synchronized void setCollectingAll(boolean all) throws RocksDBException {
        collectingAll = all;
        adjustCollection();
    }

    private long garbageBytes() throws RocksDBException {
        return db.getLongProperty(family, "rocksdb.live-blob-file-garbage-size");
    }

    /** Returns how many bytes the next compaction may write for garbage collection. */
    synchronized long movedBytesMax() throws RocksDBException {
        if (collectedShare == 0) {
            return 0;
        }
        long[] sizes = fileSizes();
        long collected =
                Arrays.stream(sizes, 0, (int) (collectedShare * sizes.length)).sum();
        return Math.min(collected, bytes() - garbageBytes());
    }
}
