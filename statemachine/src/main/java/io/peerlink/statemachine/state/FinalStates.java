package io.peerlink.statemachine.state;

import io.peerlink.log.v1.FinalState;
import io.peerlink.state.v1.FinalStateRecord;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Row;
import io.peerlink.statemachine.store.Rows;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the outcome of a message that is trimmed before its idempotency key expires, so that a repeated send can still learn it.
 * Stateless.
 */
public final class FinalStates {
    /** How long after its send a final state is kept, which is the lifetime of an idempotency key. Part of the log format. */
    public static final long RETENTION_MS = Duration.ofHours(24).toMillis();

    private static final int ROWS_PER_STEP = 100;

    private FinalStates() {}

    public static @Nullable FinalStateRecord find(Rows rows, String conversation, long sequence) {
        return rows.get(Tables.FINAL_STATES, KeyCodec.numbered(conversation, sequence));
    }

    /** @param trimmed in ascending order */
    public static void add(EntryState state, String conversation, List<FinalState> trimmed) {
        if (trimmed.isEmpty()) {
            return;
        }
        trimmed.forEach(message -> state.transaction()
                .put(Tables.FINAL_STATES, KeyCodec.numbered(conversation, message.getSequence()), message.getRecord()));
        FinalState newest = trimmed.getLast();
        state.taskQueue()
                .put(new DueTask(
                        DueTask.Type.FINAL_STATES,
                        newest.getRecord().getSentAtMs(),
                        conversation,
                        trimmed.get(0).getSequence(),
                        newest.getSequence(),
                        ""));
    }

    /** Deletes the next rows of the task's range, and schedules the rest. Returns the cost in rows. */
    public static long expire(EntryState state, DueTask due) {
        List<Row<FinalStateRecord>> rows = state.transaction()
                .page(
                        Tables.FINAL_STATES,
                        KeyCodec.numbered(due.name(), due.number()),
                        KeyCodec.numbered(due.name(), due.upTo() + 1),
                        ROWS_PER_STEP);
        rows.forEach(row -> state.transaction().delete(Tables.FINAL_STATES, row.key()));
        long last = rows.isEmpty() ? due.upTo() : rows.getLast().lastNumber();
        if (last < due.upTo()) {
            state.taskQueue().put(due.rest(last + 1, due.upTo()));
        }
        return 2L * rows.size();
    }
}
