package io.peerlink.statemachine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The buffered versions of one table's rows. One thread at a time adds them, and any thread may read concurrently. Most rows are accessed
 * only by key, so the sorted index is extended only when a range read needs it.
 */
final class BufferedTable {
    private record Version(
            long entry, Change change, @Nullable Version previous) {}

    private static final class Slot {
        /** True if the database lacks this key, so that a final deletion need not be written. */
        private final boolean isNew;

        private volatile Version newest;

        /** The slot that was added after this one. */
        private volatile @Nullable Slot next;

        private Slot(Version first) {
            this.isNew = first.change().isNew();
            this.newest = first;
        }

        private @Nullable Change at(long entry) {
            Version version = newest;
            while (version != null && version.entry() > entry) {
                version = version.previous();
            }
            return version == null ? null : version.change();
        }
    }

    private final Map<RowKey, Slot> slots = new ConcurrentHashMap<>(256);
    private final NavigableMap<byte[], Slot> sorted = new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
    private volatile @Nullable Slot first;
    private @Nullable Slot last;

    /** The last slot in {@link #sorted}, in the order of addition. Guarded by this. */
    private @Nullable Slot lastSorted;

    /** Adds a version. Returns the size of the key and value that it supersedes, or 0 for a new key. */
    int add(long entry, Change change) {
        Slot known = slots.get(change.key());
        if (known != null) {
            Version previous = known.newest;
            known.newest = new Version(entry, change, previous);
            return change.key().bytes().length + previous.change().length();
        }
        Slot slot = new Slot(new Version(entry, change, null));
        slots.put(change.key(), slot);
        if (last == null) {
            first = slot;
        } else {
            last.next = slot;
        }
        last = slot;
        return 0;
    }

    /** Returns the row's last change up to this entry, or null. */
    @Nullable Change get(RowKey key, long entry) {
        Slot slot = slots.get(key);
        return slot == null ? null : slot.at(entry);
    }

    @Nullable Change ceiling(byte[] key, long entry) {
        NavigableMap<byte[], Slot> index = index();
        for (var found = index.ceilingEntry(key); found != null; found = index.higherEntry(found.getKey())) {
            Change change = found.getValue().at(entry);
            if (change != null) {
                return change;
            }
        }
        return null;
    }

    @Nullable Change lower(byte[] key, long entry) {
        NavigableMap<byte[], Slot> index = index();
        for (var found = index.lowerEntry(key); found != null; found = index.lowerEntry(found.getKey())) {
            Change change = found.getValue().at(entry);
            if (change != null) {
                return change;
            }
        }
        return null;
    }

    private synchronized NavigableMap<byte[], Slot> index() {
        for (Slot slot = lastSorted == null ? first : lastSorted.next; slot != null; slot = slot.next) {
            sorted.put(slot.newest.change().key().bytes(), slot);
            lastSorted = slot;
        }
        return sorted;
    }

    /** Returns the changes that the database needs, in key order. */
    Change[] toWrite() {
        List<Change> changes = new ArrayList<>(slots.size());
        for (Slot slot = first; slot != null; slot = slot.next) {
            Change change = slot.newest.change();
            if (change.value() != null || !slot.isNew) {
                changes.add(change);
            }
        }
        changes.sort(Comparator.comparing(Change::key));
        return changes.toArray(new Change[0]);
    }
}
