package io.peerlink.server.raft;

import java.util.concurrent.atomic.LongAdder;

/** The counters of this router's Raft node since startup. Any thread may read them. */
public final class RaftCounts {
    private final LongAdder entries = new LongAdder();
    private final LongAdder commands = new LongAdder();
    private final LongAdder applyNanos = new LongAdder();
    private final LongAdder checkpoints = new LongAdder();
    private final LongAdder checkpointNanos = new LongAdder();
    private final LongAdder leaderChanges = new LongAdder();

    public void applied(int entryCommands, long nanos) {
        entries.increment();
        commands.add(entryCommands);
        applyNanos.add(nanos);
    }

    public void checkpointed(long nanos) {
        checkpoints.increment();
        checkpointNanos.add(nanos);
    }

    public void leaderChanged() {
        leaderChanges.increment();
    }

    /** Returns the number of applied entries that contained commands. */
    public long entries() {
        return entries.sum();
    }

    /** Returns the number of applied commands. */
    public long commands() {
        return commands.sum();
    }

    /** Returns the total time spent applying entries. */
    public long applyNanos() {
        return applyNanos.sum();
    }

    /** Returns the number of checkpoints taken. */
    public long checkpoints() {
        return checkpoints.sum();
    }

    /** Returns the total time for which checkpoints paused the apply thread. */
    public long checkpointNanos() {
        return checkpointNanos.sum();
    }

    /** Returns the number of leader changes that this router has seen. */
    public long leaderChanges() {
        return leaderChanges.sum();
    }
}
