package io.peerlink.server.raft;

import io.peerlink.statemachine.store.StoreUse;

/**
 * The free space below which the leader refuses new messages: {@code disk-free-min} plus room for one compaction. A compaction writes its
 * output before its input is deleted, and the input is never larger than the tables. Thread-safe.
 */
final class DiskFloor {
    private final long configuredBytes;
    private volatile long tableBytes;

    /**
     * @param configuredBytes {@code disk-free-min}; 0 disables the floor
     */
    DiskFloor(long configuredBytes) {
        this.configuredBytes = configuredBytes;
    }

    void setTableBytes(long bytes) {
        tableBytes = bytes;
    }

    long bytes() {
        return configuredBytes == 0 ? 0 : configuredBytes + Math.min(tableBytes, StoreUse.COMPACTION_BYTES_MAX);
    }
}
