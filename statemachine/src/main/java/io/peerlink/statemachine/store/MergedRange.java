package io.peerlink.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the live rows of a key range, merging an overlay with the stored rows. It consults the overlay at each step, so the caller
 * may change the overlay in between. Not thread-safe.
 */
final class MergedRange implements AutoCloseable {
    private final Overlay overlay;
    private final ColumnFamily family;
    private final boolean ascends;

    /** Ascending, the exclusive end, or null for the end of the table. Descending, the lowest key. */
    private final byte @Nullable [] limit;

    /** Null if there are no stored rows to merge. */
    private final @Nullable StoredRange stored;

    private byte @Nullable [] storedKey;
    private boolean isStoredConsumed;

    /** Ascending, the next row is at or above this key. Descending, it is below. */
    private byte[] position;

    private byte[] key = {};

    /** Null if the current row is a stored one. */
    private @Nullable Change change;

    private MergedRange(
            Overlay overlay,
            ColumnFamily family,
            boolean ascends,
            byte[] position,
            byte @Nullable [] limit,
            @Nullable StoredRange stored) {
        this.overlay = overlay;
        this.family = family;
        this.ascends = ascends;
        this.position = position;
        this.limit = limit;
        this.stored = stored;
    }

    /** Opens the rows with {@code from <= key < end}. */
    static MergedRange ascending(
            Overlay overlay,
            ColumnFamily family,
            StoredRange.@Nullable Source source,
            byte[] from,
            byte @Nullable [] end) {
        return new MergedRange(overlay, family, true, from, end, source == null ? null : source.ascending(from, end));
    }

    /** Opens a range whose first row is the one with the greatest key in {@code lowest..highest}. */
    static MergedRange floor(
            Overlay overlay, ColumnFamily family, StoredRange.@Nullable Source source, byte[] lowest, byte[] highest) {
        Change nearest = overlay.lower(family, KeyCodec.after(highest));
        // Stop the RocksDB seek at a live row of the overlay. Below it, the iterator might scan many tombstones.
        byte[] bound = nearest != null
                        && nearest.value() != null
                        && Arrays.compareUnsigned(nearest.key().bytes(), lowest) > 0
                ? nearest.key().bytes()
                : lowest;
        return descending(overlay, family, source, bound, highest);
    }

    /** Opens the rows with {@code lowest <= key <= highest}. */
    static MergedRange descending(
            Overlay overlay, ColumnFamily family, StoredRange.@Nullable Source source, byte[] lowest, byte[] highest) {
        return new MergedRange(
                overlay,
                family,
                false,
                KeyCodec.after(highest),
                lowest,
                source == null ? null : source.descending(lowest, highest));
    }

    /** Moves to the next live row, or to the first one. Returns false at the end. */
    boolean advance() {
        while (true) {
            moveStored();
            Change next = nextChange();
            byte[] nextStored = storedKey;
            if (next == null && nextStored == null) {
                return false;
            }
            int order = next == null
                    ? 1
                    : nextStored == null ? -1 : compare(next.key().bytes(), nextStored);
            change = order <= 0 ? next : null;
            key = change != null ? change.key().bytes() : Objects.requireNonNull(nextStored);
            isStoredConsumed = order >= 0;
            position = ascends ? KeyCodec.after(key) : key;
            if (change == null || change.value() != null) {
                return true;
            }
        }
    }

    private void moveStored() {
        if (stored != null && isStoredConsumed) {
            storedKey = stored.next();
        } else if (stored != null && storedKey == null) {
            storedKey = stored.key();
        }
        isStoredConsumed = false;
    }

    private @Nullable Change nextChange() {
        Change next = ascends ? overlay.ceiling(family, position) : overlay.lower(family, position);
        if (next == null || limit == null) {
            return next;
        }
        boolean below = Arrays.compareUnsigned(next.key().bytes(), limit) < 0;
        return below == ascends ? next : null;
    }

    /** Compares in the order of iteration. */
    private int compare(byte[] one, byte[] other) {
        return ascends ? Arrays.compareUnsigned(one, other) : Arrays.compareUnsigned(other, one);
    }

    byte[] key() {
        return key;
    }

    <V extends MessageLite> Row<V> row(Table<V> table) {
        MessageLite value = change == null ? null : change.value();
        return new Row<>(key, value == null ? table.decode(storedValue()) : table.cast(value));
    }

    byte[] encodedValue() {
        MessageLite value = change == null ? null : change.value();
        return value == null ? storedValue() : value.toByteArray();
    }

    private byte[] storedValue() {
        return Objects.requireNonNull(stored).value();
    }

    @Override
    public void close() {
        if (stored != null) {
            stored.close();
        }
    }
}
