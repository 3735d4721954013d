package io.peerlink.statemachine.apply.queue;

import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.JobRun;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.OrderKeyRecord;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.OpenQueue;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;

/**
 * Passes each order key of a queue from job to job. Apply thread only.
 *
 * <p>Invariant: a key has a row in ORDER_KEYS while one of its jobs is unfinished. That job holds the key, and all others are blocked.
 */
final class OrderKeys {
    private final EntryState state;
    private final OpenQueue queue;

    OrderKeys(EntryState state, OpenQueue queue) {
        this.state = state;
        this.queue = queue;
    }

    /** Returns the key of new jobs. While jobs from before log format 16 use a non-canonical spelling, new jobs use it too. */
    String keyOf(SendMessage request) {
        String canonical = request.getCanonicalOrderKey();
        return canonical.isEmpty()
                        || canonical.indexOf(0) >= 0
                        || !state.entry().reached(Formats.VERSION_0_5)
                        || state.transaction()
                                        .get(Tables.ORDER_KEYS, KeyCodec.names(queue.name(), request.getOrderKey()))
                                != null
                ? request.getOrderKey()
                : canonical;
    }

    boolean isHolder(JobRange row) {
        return row.keyHolder(state.transaction(), queue.name()) == row.first();
    }

    /** Gives the key to the first of these blocked jobs, if it is free. */
    void joined(JobRange jobs) {
        if (jobs.keyHolder(state.transaction(), queue.name()) == 0) {
            passOn(jobs);
        }
    }

    /** Puts a retried dead letter last in its key. */
    void rejoin(JobRange dead, JobRun.Builder retried) {
        joined(queue.update(
                dead,
                retried.setState(JobState.JOB_BLOCKED)
                        .setPositionOffset(newest() + queue.takePosition() - dead.first())));
    }

    /** Passes the key to its next job, if this row held it. */
    void release(JobRange row) {
        if (isHolder(row)) {
            passOn(row);
        }
    }

    /** No blocked job precedes this row in its key, so the seek starts there and passes no earlier tombstones. */
    private void passOn(JobRange from) {
        byte[] key = KeyCodec.names(queue.name(), from.run().getOrderKey());
        JobRange next = from.nextBlocked(state.transaction(), queue.name());
        if (next == null) {
            state.transaction().delete(Tables.ORDER_KEYS, key);
            return;
        }
        JobRange holder = queue.isolate(next, next.first(), next.first());
        queue.update(
                holder,
                holder.run().toBuilder()
                        .setState(JobState.JOB_TURN)
                        .setTurn(queue.takeTurn())
                        .setBehind(newest()));
        state.transaction()
                .put(
                        Tables.ORDER_KEYS,
                        key,
                        OrderKeyRecord.newBuilder().setHolder(holder.first()).build());
    }

    private long newest() {
        return state.messages().of(queue.name()).lastSequence();
    }
}
