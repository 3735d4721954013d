package io.peerlink.statemachine.store;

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
    /** Above the members that a group may have by default: a round over more than fit finds none. Some 5 MB a table. */
    private static final int PREFIXES_PER_TABLE_MAX = 32_768;

    /** Keys of these are a prefix and a number. */
    private final Map<ColumnFamily, Map<RowKey, Last>> tables = new EnumMap<>(ColumnFamily.class);

    private boolean isUncommitted;

    /** No row of the prefix has a higher number. Changed in place: each ack moves it, and new ones would outlive the young. */
    static final class Last {
        private long number;
        private boolean isExact;

        long number() {
            return number;
        }

        /** Whether it is that of a row, or 0. */
        boolean isExact() {
            return isExact;
        }
    }

    LastKeyCache() {
        tables.put(ColumnFamily.DELIVERED_MARKS, new LruCache<>(PREFIXES_PER_TABLE_MAX));
        tables.put(ColumnFamily.READ_MARKS, new LruCache<>(PREFIXES_PER_TABLE_MAX));
        tables.put(ColumnFamily.ENDINGS, new LruCache<>(PREFIXES_PER_TABLE_MAX));
    }

    /** A transaction begins. What one before has told and not committed does not hold. */
    void begin() {
        if (isUncommitted) {
            tables.values().forEach(Map::clear);
        }
        isUncommitted = true;
    }

    void commit() {
        isUncommitted = false;
    }

    /** Null: not known. */
    @Nullable Last of(ColumnFamily family, byte[] prefix) {
        Map<RowKey, Last> prefixes = tables.get(family);
        return prefixes == null ? null : prefixes.get(new RowKey(prefix));
    }

    /** Takes note that a read found no row above the number. */
    void found(ColumnFamily family, byte[] prefix, long number, boolean isExact) {
        Map<RowKey, Last> prefixes = tables.get(family);
        if (prefixes != null) {
            Last last = prefixes.computeIfAbsent(new RowKey(prefix), any -> new Last());
            last.number = number;
            last.isExact = isExact;
        }
    }

    /** Takes note of a row that is put or deleted. */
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
