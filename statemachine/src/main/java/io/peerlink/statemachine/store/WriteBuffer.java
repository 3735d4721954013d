package io.peerlink.statemachine.store;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The changes of consecutive entries. It keeps every version of a row, so a
 * reader sees the state as of one entry while later entries are added or written. One thread at a time changes it, and any thread may read.
 */
final class WriteBuffer {
    private static final int TABLES_MAX = 128;

    /** Indexed by table number. */
    private final AtomicReferenceArray<@Nullable BufferedTable> tables = new AtomicReferenceArray<>(TABLES_MAX);

    private volatile int entries;
    private long bytes;
    private long supersededBytes;

    /** Adds the changes of one entry. They become visible together. */
    void add(Map<ColumnFamily, Change[]> changes, int encodedBytes) {
        int entry = entries + 1;
        changes.forEach((family, rows) -> {
            BufferedTable table = tables.get(family.number());
            if (table == null) {
                table = new BufferedTable();
                tables.set(family.number(), table);
            }
            for (Change change : rows) {
                supersededBytes += table.add(entry, change);
            }
        });
        bytes += encodedBytes;
        entries = entry;
    }

    /** Returns the encoded size of all versions. */
    long bytes() {
        return bytes;
    }

    /** Returns the size of the versions that the database will never receive, because later ones replaced them. */
    long supersededBytes() {
        return supersededBytes;
    }

    boolean isEmpty() {
        return entries == 0;
    }

    /** Returns the tables that the database needs to change, each with its changes in key order. */
    Map<ColumnFamily, Change[]> toWrite() {
        Map<ColumnFamily, Change[]> all = new EnumMap<>(ColumnFamily.class);
        for (ColumnFamily family : ColumnFamily.values()) {
            BufferedTable table = tables.get(family.number());
            if (table != null) {
                all.put(family, table.toWrite());
            }
        }
        return all;
    }

    /** Returns the changes of the entries added so far. Later entries do not affect it. */
    Overlay committed() {
        int entry = entries;
        return new Overlay() {
            @Override
            public @Nullable Change get(ColumnFamily family, RowKey key) {
                BufferedTable table = tables.get(family.number());
                return table == null ? null : table.get(key, entry);
            }

            @Override
            public @Nullable Change ceiling(ColumnFamily family, byte[] key) {
                BufferedTable table = tables.get(family.number());
                return table == null ? null : table.ceiling(key, entry);
            }

            @Override
            public @Nullable Change lower(ColumnFamily family, byte[] key) {
                BufferedTable table = tables.get(family.number());
                return table == null ? null : table.lower(key, entry);
            }
        };
    }
}
