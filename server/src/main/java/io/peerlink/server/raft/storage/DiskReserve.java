package io.peerlink.server.raft.storage;

import io.peerlink.statemachine.store.StoreUsage;

/**
 * The free space below which the leader refuses new messages: {@code disk-free-min} plus room for one compaction. A compaction writes its
 * output before its input is deleted, and the input is never larger than the tables. Thread-safe.
 */
public final class DiskReserve {
    private final long configuredBytes;
    private volatile long tableBytes;

    /**
     * @param configuredBytes {@code disk-free-min}; 0 disables the reserve
     */
    public DiskReserve(long configuredBytes) {
        this.configuredBytes = configuredBytes;
    }

    public void setTableBytes(long bytes) {
        tableBytes = bytes;
    }

    public long bytes() {
        return configuredBytes == 0 ? 0 : configuredBytes + Math.min(tableBytes, StoreUsage.COMPACTION_BYTES_MAX);
    }
}
