package io.peerlink.client.inbox;

import io.peerlink.client.CursorStore;
import io.peerlink.client.CursorStore.Position;
import io.peerlink.client.callback.SerialExecutor;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The cursor that the program's store remembers across restarts, if there is one. A store may block, so the lane asks it.
 * Thread-safe.
 */
final class StoredCursor {
    private final Optional<CursorStore> store;
    private final String peer;
    private final SerialExecutor lane;
    private final BiConsumer<String, Throwable> failed;
    private @Nullable String clusterId;
    private boolean known;
    /** What the store said, until it is used. */
    private long found;

    private long foundAtMs;

    /** Held while the store works: programs confirm on several threads. */
    private final Object saving = new Object();
    /** Guarded by {@link #saving}. */
    private long saved;

    /** {@code failed} hears of a store that throws. */
    StoredCursor(InboxSettings settings, SerialExecutor lane, BiConsumer<String, Throwable> failed) {
        this.store = settings.cursorStore();
        this.peer = settings.peer();
        this.lane = lane;
        this.failed = failed;
    }

    /** Whether it is known; asks the store the first time, and tells {@code then}. */
    boolean isKnown(String cluster, Runnable then) {
        if (store.isEmpty()) {
            return true;
        }
        synchronized (this) {
            if (clusterId != null) {
                return known;
            }
            clusterId = cluster;
        }
        lane.execute(() -> load(store.get(), cluster, then));
        return false;
    }

    private void load(CursorStore from, String cluster, Runnable then) {
        Position cursor = new Position(0, 0);
        try {
            cursor = from.loadPosition(cluster, peer);
        } catch (Throwable e) {
            failed.accept("cannot load the stored cursor", e);
        }
        synchronized (this) {
            found = cursor.inboxSequence();
            foundAtMs = cursor.atMs();
            known = true;
        }
        then.run();
    }

    /** What was found, once; else 0. One beyond the head belongs to an earlier life of the cluster. */
    synchronized Position take(long head) {
        Position cursor = new Position(found <= head ? found : 0, foundAtMs);
        found = 0;
        return cursor;
    }

    /** Remembers it, unless a higher one is. */
    void save(long cursor, long atMs) {
        if (store.isEmpty()) {
            return;
        }
        String cluster;
        synchronized (this) {
            cluster = clusterId;
        }
        if (cluster == null) {
            return;
        }
        try {
            synchronized (saving) {
                if (cursor > saved) {
                    saved = cursor;
                    store.get().savePosition(cluster, peer, new Position(cursor, atMs));
                }
            }
        } catch (Throwable e) {
            failed.accept("cannot save the cursor", e);
        }
    }
}
