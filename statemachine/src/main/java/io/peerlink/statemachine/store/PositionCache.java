package io.peerlink.statemachine.store;

import io.peerlink.statemachine.MemoryBudget;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Caches the next positions under each recently used prefix of BLOCKED_JOBS, whose keys end with a number. Without it, every job with an
 * order key needs a seek to find its successor.
 *
 * <p>The cache is never stale, because the apply thread is the only writer and reports every change. Apply thread only.
 */
final class PositionCache {
    static final ColumnFamily FAMILY = ColumnFamily.BLOCKED_JOBS;
    static final int POSITIONS_MAX = 32;

    /** A prefix takes at most 600 bytes, so this is about 5 MB. */
    private static final int PREFIXES_MAX = Math.toIntExact(MemoryBudget.scaleInHeap(8_192));

    private final Map<RowKey, Window> windows = new LruCache<>(PREFIXES_MAX);
    private boolean isUncommitted;

    /** All positions of one prefix in {@code from..to}. */
    static final class Window {
        private final long from;
        private final long[] positions = new long[POSITIONS_MAX];
        private int size;
        private long to = Long.MAX_VALUE;

        private Window(long from) {
            this.from = from;
        }

        /** Returns true if {@link #ceiling} has the answer. */
        boolean covers(long first) {
            return first >= from && (to == Long.MAX_VALUE || (size > 0 && first <= positions[size - 1]));
        }

        OptionalLong ceiling(long first) {
            int found = Arrays.binarySearch(positions, 0, size, first);
            int index = found >= 0 ? found : -found - 1;
            return index < size ? OptionalLong.of(positions[index]) : OptionalLong.empty();
        }

        /** Returns false if the window does not hold the position afterwards. A full window ends before its highest position. */
        boolean add(long position) {
            if (position < from || position > to) {
                return false;
            }
            int found = Arrays.binarySearch(positions, 0, size, position);
            if (found >= 0) {
                return true;
            }
            int index = -found - 1;
            if (index == POSITIONS_MAX) {
                to = position - 1;
                return false;
            }
            if (size == POSITIONS_MAX) {
                size--;
                to = positions[size] - 1;
            }
            System.arraycopy(positions, index, positions, index + 1, size - index);
            positions[index] = position;
            size++;
            return true;
        }

        private void remove(long position) {
            int index = Arrays.binarySearch(positions, 0, size, position);
            if (index >= 0) {
                size--;
                System.arraycopy(positions, index + 1, positions, index, size - index);
            }
        }
    }

    /** Starts a transaction. Clears the cache if the previous transaction did not commit. */
    void begin() {
        if (isUncommitted) {
            windows.clear();
        }
        isUncommitted = true;
    }

    void commit() {
        isUncommitted = false;
    }

    @Nullable Window of(byte[] prefix) {
        return windows.get(new RowKey(prefix));
    }

    /** Replaces the prefix's window. The caller adds the stored positions in order, until there are no more or the window refuses one. */
    Window open(byte[] prefix, long from) {
        Window window = new Window(from);
        windows.put(new RowKey(prefix), window);
        return window;
    }

    /** Updates the window after a put or a deletion. */
    void changed(ColumnFamily family, byte[] key, boolean isPut) {
        Window window = family == FAMILY ? of(Arrays.copyOf(key, key.length - Long.BYTES)) : null;
        if (window == null) {
            return;
        }
        if (isPut) {
            window.add(KeyCodec.lastNumber(key));
        } else {
            window.remove(KeyCodec.lastNumber(key));
        }
    }
}
