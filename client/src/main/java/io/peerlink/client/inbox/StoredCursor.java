package io.peerlink.client.inbox;

import io.peerlink.client.CursorStore;
import io.peerlink.client.CursorStore.Position;
import io.peerlink.client.callback.SerialExecutor;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads and saves the cursor in the application's optional {@link CursorStore}. The store may block, so loading runs on the lane.
 * Thread-safe.
 */
final class StoredCursor {
    private final Optional<CursorStore> store;
    private final String peer;
    private final SerialExecutor lane;
    private final BiConsumer<String, Throwable> failed;
    private @Nullable String clusterId;
    private boolean known;
    /** The loaded cursor. It is reset to 0 once it has been used. */
    private long found;

    private long foundAtMs;

    /** Serializes saves, because the application may confirm on several threads. */
    private final Object saving = new Object();
    /** Guarded by {@link #saving}. */
    private long saved;

    /** @param failed receives the store's exceptions */
    StoredCursor(InboxSettings settings, SerialExecutor lane, BiConsumer<String, Throwable> failed) {
        this.store = settings.cursorStore();
        this.peer = settings.peer();
        this.lane = lane;
        this.failed = failed;
    }

    /** Returns true if the cursor has been loaded. The first call starts loading it, and runs {@code then} afterwards. */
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

    /**
     * Returns the loaded cursor on the first call, and 0 afterwards. A cursor beyond the head is from an earlier cluster history and also
     * yields 0.
     */
    synchronized Position take(long head) {
        Position cursor = new Position(found <= head ? found : 0, foundAtMs);
        found = 0;
        return cursor;
    }

    /** Saves the cursor unless a higher one has been saved. */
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
