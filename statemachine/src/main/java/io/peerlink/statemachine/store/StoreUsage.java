package io.peerlink.statemachine.store;

/**
 * The database's resource usage as RocksDB reports it, summed over all tables.
 *
 * @param tableBytes size of the live table and blob files
 * @param memtableBytes size of the memtables
 * @param readerBytes memory of the open table files, and of the cached index, filter and data blocks
 * @param rows estimated number of rows
 * @param pendingCompactionBytes estimated bytes that compaction has to rewrite
 * @param runningCompactions compactions in progress
 */
public record StoreUsage(
        long tableBytes,
        long memtableBytes,
        long readerBytes,
        long rows,
        long pendingCompactionBytes,
        long runningCompactions) {
    /** The input of one compaction: a full level 0 and a full base level. RocksDB treats it as a target. */
    public static final long COMPACTION_BYTES_MAX = 640L << 20;
}
