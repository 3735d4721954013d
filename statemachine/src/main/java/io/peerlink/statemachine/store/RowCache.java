package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import io.peerlink.statemachine.MemoryBudget;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the decoded rows that apply used recently, within a byte budget per table. The cache is never stale, because the apply thread is
 * the only writer and reports every change. Apply thread only.
 */
final class RowCache {
    private static final int MIB = 1 << 20;
    private static final int ROW_BYTES_MAX = 4 << 10;

    /** An estimate of the heap that a cached row needs in addition to its key and serialized value. */
    private static final int ROW_OVERHEAD_BYTES = 250;

    private final Map<ColumnFamily, CachedTable> tables = new EnumMap<>(ColumnFamily.class);

    RowCache() {
        for (ColumnFamily family : ColumnFamily.values()) {
            if (budget(family) > 0) {
                tables.put(family, new CachedTable(MemoryBudget.scaleInHeap(budget(family))));
            }
        }
    }

    /** A MiB holds about 3,000 rows. Apply rarely reads the other tables by key. With the default memory, the total is 78 MiB, enough for 20,000 peers. */
    private static int budget(ColumnFamily family) {
        return switch (family) {
            case CONVERSATIONS -> 20 * MIB;
            case INCARNATIONS -> 16 * MIB;
            case NAMES, PEERS, CURSORS, JOBS -> 8 * MIB;
            case INBOX, OUTCOMES, GROUPS, MEMBERS, TOKENS, QUEUES, LEASES, FLOORS, SWEEP, WEBHOOKS, ORDER_KEYS, TURNS ->
                MIB;
            default -> 0;
        };
    }

    private static final class CachedTable {
        private final Map<RowKey, MessageLite> rows = new LinkedHashMap<>(16, 0.75f, true);
        private long bytesLeft;

        private CachedTable(long budget) {
            this.bytesLeft = budget;
        }

        private void put(RowKey key, MessageLite value) {
            bytesLeft += weight(key, rows.put(key, value)) - weight(key, value);
            while (bytesLeft < 0) {
                Iterator<Map.Entry<RowKey, MessageLite>> byAge = rows.entrySet().iterator();
                Map.Entry<RowKey, MessageLite> eldest = byAge.next();
                bytesLeft += weight(eldest.getKey(), eldest.getValue());
                byAge.remove();
            }
        }

        private void remove(RowKey key) {
            bytesLeft += weight(key, rows.remove(key));
        }

        private static long weight(RowKey key, @Nullable MessageLite value) {
            return value == null ? 0 : (long) ROW_OVERHEAD_BYTES + key.bytes().length + value.getSerializedSize();
        }
    }

    /** Returns the cached row, or null. */
    @Nullable MessageLite get(ColumnFamily family, RowKey key) {
        CachedTable table = tables.get(family);
        return table == null ? null : table.rows.get(key);
    }

    /** Caches a row, unless it is too large. */
    void put(ColumnFamily family, RowKey key, MessageLite value) {
        CachedTable table = tables.get(family);
        if (table != null && value.getSerializedSize() <= ROW_BYTES_MAX) {
            table.put(key, value);
        } else {
            remove(family, key);
        }
    }

    void remove(ColumnFamily family, RowKey key) {
        CachedTable table = tables.get(family);
        if (table != null) {
            table.remove(key);
        }
    }
}
