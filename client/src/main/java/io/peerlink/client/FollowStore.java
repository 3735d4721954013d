package io.peerlink.client;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the position of one follower: a short text for each group, and one for the feed. Keys have at most 64 ASCII characters, and values at most
 * 512. A store may lose its latest writes, which only repeats events, but it must not keep a write and lose an earlier one. Only the follower's
 * thread calls it. {@link FileFollowStore} is included, and a table with two columns also serves.
 */
public interface FollowStore {
    /** Returns the value of a key, if it has one. */
    Optional<String> get(String key);

    /** Sets the value of a key. */
    void put(String key, String value);

    /** Returns a copy of all keys. The follower needs them only after a restore. */
    Collection<String> keys();

    /** Returns a store that lasts only as long as the process. */
    static FollowStore inMemory() {
        Map<String, String> values = new ConcurrentHashMap<>();
        return new FollowStore() {
            @Override
            public Optional<String> get(String key) {
                return Optional.ofNullable(values.get(key));
            }

            @Override
            public void put(String key, String value) {
                values.put(key, value);
            }

            @Override
            public Collection<String> keys() {
                return List.copyOf(values.keySet());
            }
        };
    }
}
