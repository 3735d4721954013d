package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stored rows that apply used lately, decoded. Nothing here is ever stale, because apply is the only writer and tells what it
 * wrote. The next entry mostly asks for what the one before wrote: cursors, the outcomes just told, what was just confirmed.
 * Apply thread only.
 */
final class RowCache {
    /** What apply finds by its key. Messages and marks are only ever written by it. */
    private static final Set<ColumnFamily> KEPT = EnumSet.of(
            ColumnFamily.NAMES,
            ColumnFamily.PEERS,
            ColumnFamily.INCARNATIONS,
            ColumnFamily.OUTCOMES,
            ColumnFamily.GROUPS,
            ColumnFamily.MEMBERS,
            ColumnFamily.CONVERSATIONS,
            ColumnFamily.INBOX,
            ColumnFamily.CURSORS,
            ColumnFamily.TOKENS,
            ColumnFamily.QUEUES,
            ColumnFamily.JOBS,
            ColumnFamily.LEASES);

    private static final int ROWS_PER_TABLE_MAX = 2_048;
    /** Together with the above at most 13 MiB as stored. */
    private static final int ROW_BYTES_MAX = 512;

    private final Map<ColumnFamily, Map<RowKey, MessageLite>> tables = new EnumMap<>(ColumnFamily.class);

    RowCache() {
        KEPT.forEach(family -> tables.put(family, new LruCache<>(ROWS_PER_TABLE_MAX)));
    }

    /** The stored row, or null if it is not kept here. */
    @Nullable MessageLite get(ColumnFamily family, RowKey key) {
        Map<RowKey, MessageLite> rows = tables.get(family);
        return rows == null ? null : rows.get(key);
    }

    /** Takes note of a stored row. */
    void put(ColumnFamily family, RowKey key, MessageLite value) {
        Map<RowKey, MessageLite> rows = tables.get(family);
        if (rows != null) {
            if (value.getSerializedSize() <= ROW_BYTES_MAX) {
                rows.put(key, value);
            } else {
                rows.remove(key);
            }
        }
    }

    /** Takes note of a deletion. */
    void remove(ColumnFamily family, RowKey key) {
        Map<RowKey, MessageLite> rows = tables.get(family);
        if (rows != null) {
            rows.remove(key);
        }
    }
}
