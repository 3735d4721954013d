package io.peerlink.statemachine.view;

import io.peerlink.statemachine.state.StoredRun;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches decoded message rows that are about to be read again: a pump reads a large row page by page, and the pumps of a group's members
 * read the same row.
 *
 * <p>The references are weak, so the next young collection frees the rows and a later reader decodes them again. With strong references the
 * rows would be promoted, and only a full collection (about 100 ms) would free them. A retraction or an edit changes the keys of its
 * conversation, so the cache is never stale. Thread-safe.
 */
final class RunCache {
    private static final int ROWS_MAX = 1_024;

    private final Map<Key, WeakReference<StoredRun>> runs = new LinkedHashMap<>(16, 0.75f, true);

    /** Identifies a run by its first sequence, and its version by {@code ConversationRecord.rewrites}. */
    record Key(String conversation, long first, long rewrites) {}

    synchronized @Nullable StoredRun get(Key key) {
        WeakReference<StoredRun> run = runs.get(key);
        return run == null ? null : run.get();
    }

    synchronized void put(Key key, StoredRun run) {
        runs.put(key, new WeakReference<>(run));
        if (runs.size() > ROWS_MAX) {
            runs.remove(runs.keySet().iterator().next());
        }
    }
}
