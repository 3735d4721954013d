package io.peerlink.client;

import java.util.List;

/**
 * One page of a list.
 *
 * @param items the page's entries; a page before the last can be short or empty
 * @param cursor pass it to the same method to get the next page; empty on the last page
 */
public record Page<T>(List<T> items, String cursor) {
    /** Copies the list. */
    public Page {
        items = List.copyOf(items);
    }

    /** Returns true if there is another page. */
    public boolean more() {
        return !cursor.isEmpty();
    }
}
