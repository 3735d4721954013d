package io.peerlink.statemachine.store;

import java.util.concurrent.atomic.AtomicInteger;
import org.rocksdb.Snapshot;

/** A RocksDB snapshot that is released with its last reference. Its creator holds the first one. Thread-safe. */
final class SharedSnapshot {
    private final WriteBehind.Database database;
    private final Snapshot snapshot;
    private final AtomicInteger references = new AtomicInteger(1);

    SharedSnapshot(WriteBehind.Database database) {
        this.database = database;
        this.snapshot = database.snapshot();
    }

    Snapshot get() {
        return snapshot;
    }

    /** Returns false if the snapshot is already released. */
    boolean retain() {
        return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            database.release(snapshot);
        }
    }
}
