package io.peerlink.statemachine.store;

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

    /** The share of the blob files, oldest first, whose rows a compaction moves. */
    private double collectedShare;

    private boolean collectingAll;
    private boolean atFlush;

    /** The size of the large rows since the last checkpoint. */
    private final AtomicLong largeBytes = new AtomicLong();

    BlobFiles(RocksDB db, ColumnFamilyHandle family) {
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
        double share = collectingAll ? 1 : collects ? Math.min(1, (double) MOVED_BYTES_MAX / bytes) : 0;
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
        long bytes = bytes();
        return Math.min((long) (collectedShare * bytes), bytes - garbageBytes());
    }
}
