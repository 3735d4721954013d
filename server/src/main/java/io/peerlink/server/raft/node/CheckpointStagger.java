package io.peerlink.server.raft.node;

import java.util.List;

/**
 * Offsets the log indexes at which routers take checkpoints, so that they do not all compete for CPU and disk at once.
 *
 * @param offset this router's offset, in entries
 * @param every the entries between two checkpoints, at least 1
 */
record CheckpointStagger(long offset, long every) {
    /**
     * Returns the schedule of one router.
     *
     * @param routers the ids of all configured routers; a router that is not listed gets the first one's offset
     */
    static CheckpointStagger of(String router, List<String> routers, long every) {
        List<String> sorted = routers.stream().sorted().toList();
        return new CheckpointStagger(every * Math.max(0, sorted.indexOf(router)) / Math.max(1, sorted.size()), every);
    }

    /** Returns true if a scheduled index lies between the newest checkpoint and the applied index. */
    boolean isDue(long newestIndex, long appliedIndex) {
        return Math.floorDiv(appliedIndex - offset, every) > Math.floorDiv(newestIndex - offset, every);
    }
}
