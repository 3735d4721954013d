package io.peerlink.statemachine.store;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rows that are to be written. Most are only asked for by their keys, and come nearly in order: a hash table and one sort at the end
 * cost less than a tree, which is made for a table only if somebody asks for a row's neighbours. Not thread-safe.
 */
final class Changes {
    private static final NavigableMap<byte[], Change> NONE =
            Collections.unmodifiableNavigableMap(new TreeMap<>(Arrays::compareUnsigned));

    /** Only those that change. */
    private final Map<ColumnFamily, ChangedTable> tables = new EnumMap<>(ColumnFamily.class);

    private static final class ChangedTable {
        private final Map<RowKey, Change> byKey = new LinkedHashMap<>();
        private @Nullable NavigableMap<byte[], Change> tree;

        void put(Change change) {
            byKey.put(change.key(), change);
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

    @Nullable Change get(ColumnFamily family, RowKey key) {
        ChangedTable table = tables.get(family);
        return table == null ? null : table.byKey.get(key);
    }

    /** A table's changes by their keys, as they are now; to be asked for anew after a change. */
    NavigableMap<byte[], Change> tree(ColumnFamily family) {
        ChangedTable table = tables.get(family);
        return table == null ? NONE : table.tree();
    }

    /** Only those that change, each with its changes in the order of their keys. */
    Map<ColumnFamily, Change[]> inOrder() {
        Map<ColumnFamily, Change[]> all = new EnumMap<>(ColumnFamily.class);
        tables.forEach((family, table) -> all.put(family, table.inOrder()));
        return all;
    }
}
