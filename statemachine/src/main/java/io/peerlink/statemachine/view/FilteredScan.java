package io.peerlink.statemachine.view;

import java.util.Arrays;

/**
 * Bounds the scan for one page of a list whose other rows the viewer must not see. The cursor is a key, so it never names such a row. An
 * instance serves one call.
 */
final class FilteredScan {
    private static final int SCANNED_MAX = 5_000;

    private byte[] lastListed = {};
    private byte[] halfway = {};
    private byte[] cursor = {};
    private int scanned;
    private int listedAt;

    /** Returns false if the page ends before this row. */
    boolean visit(byte[] key, boolean listed, boolean pageIsFull) {
        if (listed && pageIsFull) {
            cursor = lastListed;
            return false;
        }
        if (scanned == SCANNED_MAX) {
            cursor = listedAt >= SCANNED_MAX / 2 ? lastListed : between(halfway, key);
            return false;
        }
        if (++scanned == SCANNED_MAX / 2) {
            halfway = key;
        }
        if (listed) {
            lastListed = key;
            listedAt = scanned;
        }
        return true;
    }

    /** Returns the position after which the next page starts; empty on the last page. */
    byte[] cursor() {
        return cursor;
    }

    /** Returns the shortest start of {@code high} that is above {@code low}. Thousands of rows share all but its last byte. */
    private static byte[] between(byte[] low, byte[] high) {
        int length = Arrays.mismatch(low, high) + 1;
        // The next page starts after the cursor, and the row with the key "high" is not on this page.
        return length < high.length ? Arrays.copyOf(high, length) : low;
    }
}
