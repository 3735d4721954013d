package io.peerlink.statemachine.state;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/**
 * Remembers, for each task type, the key below which no task exists.
 *
 * <p>Tasks are always taken from the front of the queue, so without this hint RocksDB would scan all the tombstones
 * there. The hint outlives entries. It never hides a row, so the state does not depend on it and a restart can begin
 * without it. Apply thread only.
 */
public final class TaskProgress {
    private final Map<DueTask.Type, byte[]> starts = new EnumMap<>(DueTask.Type.class);

    byte[] start(DueTask.Type type) {
        return starts.getOrDefault(type, DueTask.firstKey(type));
    }

    void setStart(DueTask.Type type, byte[] key) {
        starts.put(type, key);
    }

    void lowerTo(DueTask.Type type, byte[] key) {
        if (Arrays.compareUnsigned(key, start(type)) < 0) {
            starts.put(type, key);
        }
    }
}
