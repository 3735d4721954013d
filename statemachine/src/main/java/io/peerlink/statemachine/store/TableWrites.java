package io.peerlink.statemachine.store;

import java.util.EnumMap;
import java.util.Map;

/**
 * The rows of one table that reached RocksDB.
 *
 * @param bytes their keys and values
 */
public record TableWrites(long puts, long deletes, long bytes) {
    static TableWrites of(Change[] written) {
        long deletes = 0;
        long bytes = 0;
        for (Change change : written) {
            deletes += change.value() == null ? 1 : 0;
            bytes += change.key().bytes().length + change.length();
        }
        return new TableWrites(written.length - deletes, deletes, bytes);
    }

    TableWrites plus(TableWrites other) {
        return new TableWrites(puts + other.puts, deletes + other.deletes, bytes + other.bytes);
    }

    /** Returns what was written between two readings of {@link RocksStore#writes}, without the tables that did not change. */
    public static Map<ColumnFamily, TableWrites> between(
            Map<ColumnFamily, TableWrites> before, Map<ColumnFamily, TableWrites> after) {
        Map<ColumnFamily, TableWrites> changed = new EnumMap<>(ColumnFamily.class);
        changed.putAll(after);
        before.forEach((table, old) ->
                changed.merge(table, new TableWrites(-old.puts, -old.deletes, -old.bytes), TableWrites::plus));
        changed.values().removeIf(writes -> writes.bytes == 0);
        return changed;
    }
}
