package io.peerlink.statemachine.store;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one entry. Most are accessed only by key and arrive almost sorted, so a hash table with one final sort is cheaper than a tree.
 * A table's tree is built only when a range read needs it. Not thread-safe.
 */
final class Changes implements Overlay {
    /** Contains only the tables that have changes. */
    private final Map<ColumnFamily, ChangedTable> tables = new EnumMap<>(ColumnFamily.class);

    private static final class ChangedTable {
        private final Map<RowKey, Change> byKey = new LinkedHashMap<>();
        private @Nullable NavigableMap<byte[], Change> tree;

        void put(Change change) {
            Change earlier = byKey.put(change.key(), change);
            if (earlier != null) {
                change.replaces(earlier);
            }
            if (tree != null) {
                tree.put(change.key().bytes(), change);
            }
        }

        NavigableMap<byte[], Change> tree() {
            NavigableMap<byte[], Change> made = tree;
            if (made == null) {
                made = new TreeMap<>(Arrays::compareUnsigned);
                for (Change change : byKey.values()) {
                    made.put(change.key().bytes(), change);
                }
                tree = made;
            }
            return made;
        }

        Change[] inOrder() {
            Collection<Change> changes = tree == null ? byKey.values() : tree.values();
            Change[] all = changes.toArray(new Change[0]);
            if (tree == null) {
                Arrays.sort(all, Comparator.comparing(Change::key));
            }
            return all;
        }
    }

    void put(ColumnFamily family, Change change) {
        ChangedTable table = tables.get(family);
        if (table == null) {
            table = new ChangedTable();
            tables.put(family, table);
        }
        table.put(change);
    }

    @Override
    public @Nullable Change get(ColumnFamily family, RowKey key) {
        ChangedTable table = tables.get(family);
        return table == null ? null : table.byKey.get(key);
    }

    @Override
    public @Nullable Change ceiling(ColumnFamily family, byte[] key) {
        ChangedTable table = tables.get(family);
        return table == null ? null : valueOf(table.tree().ceilingEntry(key));
    }

    @Override
    public @Nullable Change lower(ColumnFamily family, byte[] key) {
        ChangedTable table = tables.get(family);
        return table == null ? null : valueOf(table.tree().lowerEntry(key));
    }

    private static @Nullable Change valueOf(Map.@Nullable Entry<byte[], Change> entry) {
        return entry == null ? null : entry.getValue();
    }

    /** Returns the changed tables, each with its changes sorted by key. */
    Map<ColumnFamily, Change[]> inOrder() {
        Map<ColumnFamily, Change[]> all = new EnumMap<>(ColumnFamily.class);
        tables.forEach((family, table) -> all.put(family, table.inOrder()));
        return all;
    }
}
