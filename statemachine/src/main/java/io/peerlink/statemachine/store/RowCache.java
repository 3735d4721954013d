package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the decoded rows that apply used recently. An entry mostly reads rows that the previous one wrote, such as cursors, outcomes and
 * inbox rows. The cache is never stale, because the apply thread is the only writer and reports every change. Apply thread only.
 */
final class RowCache {
    /** The tables that apply reads by key. It rarely reads messages and marks that way. */
    private static final Set<ColumnFamily> CACHED_TABLES = EnumSet.of(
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
    /** With the row limit above, this bounds the cache to 13 MiB of serialized data. */
    private static final int ROW_BYTES_MAX = 512;

    private final Map<ColumnFamily, Map<RowKey, MessageLite>> tables = new EnumMap<>(ColumnFamily.class);

    RowCache() {
        CACHED_TABLES.forEach(family -> tables.put(family, new LruCache<>(ROWS_PER_TABLE_MAX)));
    }

    /** Returns the cached row, or null. */
    @Nullable MessageLite get(ColumnFamily family, RowKey key) {
        Map<RowKey, MessageLite> rows = tables.get(family);
        return rows == null ? null : rows.get(key);
    }

    /** Caches a row, unless it is too large. */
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

    void remove(ColumnFamily family, RowKey key) {
        Map<RowKey, MessageLite> rows = tables.get(family);
        if (rows != null) {
            rows.remove(key);
        }
    }
}
