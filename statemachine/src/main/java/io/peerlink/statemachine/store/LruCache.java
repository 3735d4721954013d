package io.peerlink.statemachine.store;

import java.util.LinkedHashMap;
import java.util.Map;

/** A bounded map that evicts the least recently used entry. Not thread-safe, even for reads. */
final class LruCache<V> extends LinkedHashMap<RowKey, V> {
    private static final long serialVersionUID = 1;

    private final int sizeMax;

    LruCache(int sizeMax) {
        super(16, 0.75f, true);
        this.sizeMax = sizeMax;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<RowKey, V> eldest) {
        return size() > sizeMax;
    }
}
