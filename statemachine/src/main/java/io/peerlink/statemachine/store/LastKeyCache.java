package io.peerlink.statemachine.store;

import io.peerlink.statemachine.MemoryBudget;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the highest key under each recently used prefix.
 *
 * <p>Every ack and every trimmed run looks up watermarks and undelivered ranges, and the ranges rarely exist. Each
 * lookup would need a seek, which costs as much as all other work for a message. The cache is never stale, because the
 * apply thread is the only writer and reports every change. Apply thread only.
 */
final class LastKeyCache {
    /**
     * Exceeds the default group size limit, because a pass over more members than the cache holds would never hit. About 5 MB per table.
     */
    private static final int PREFIXES_PER_TABLE_MAX = Math.toIntExact(MemoryBudget.scaleInHeap(32_768));

    /** The cached tables. Their keys consist of a prefix and a number. */
    private final Map<ColumnFamily, Map<RowKey, Last>> tables = new EnumMap<>(ColumnFamily.class);

    private boolean isUncommitted;

    /**
     * An upper bound on the numbers under a prefix. It is mutable because every ack changes it, and replacement objects would be promoted
     * to the old generation.
     */
    static final class Last {
        private long number;
        private boolean isExact;

        long number() {
            return number;
        }

        /** Returns true if the bound is the number of an existing row, or is 0 for a prefix without rows. */
        boolean isExact() {
            return isExact;
        }
    }

    LastKeyCache() {
        tables.put(ColumnFamily.DELIVERED_MARKS, new LruCache<>(PREFIXES_PER_TABLE_MAX));
        tables.put(ColumnFamily.READ_MARKS, new LruCache<>(PREFIXES_PER_TABLE_MAX));
        tables.put(ColumnFamily.ENDINGS, new LruCache<>(PREFIXES_PER_TABLE_MAX));
    }

    /** Starts a transaction. Clears the cache if the previous transaction did not commit. */
    void begin() {
        if (isUncommitted) {
            tables.values().forEach(Map::clear);
        }
        isUncommitted = true;
    }

    void commit() {
        isUncommitted = false;
    }

    /** Returns the cached bound, or null if it is unknown. */
    @Nullable Last of(ColumnFamily family, byte[] prefix) {
        Map<RowKey, Last> prefixes = tables.get(family);
        return prefixes == null ? null : prefixes.get(new RowKey(prefix));
    }

    /** Records that a read found no row above the number. */
    void found(ColumnFamily family, byte[] prefix, long number, boolean isExact) {
        Map<RowKey, Last> prefixes = tables.get(family);
        if (prefixes != null) {
            Last last = prefixes.computeIfAbsent(new RowKey(prefix), _ -> new Last());
            last.number = number;
            last.isExact = isExact;
        }
    }

    /** Updates the bound after a put or a deletion. */
    void changed(ColumnFamily family, byte[] key, boolean isPut) {
        Last last = tables.containsKey(family) ? of(family, Arrays.copyOf(key, key.length - Long.BYTES)) : null;
        if (last == null) {
            return;
        }
        long number = KeyCodec.lastNumber(key);
        if (isPut ? number >= last.number : number == last.number) {
            last.number = number;
            last.isExact = isPut;
        }
    }
}
