package io.peerlink.statemachine;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Trim;
import java.util.Optional;

/**
 * Finds the rows that are no longer needed, so that the apply thread need not search for them. Each call reads one snapshot and does a
 * limited amount of work. Before log format 14, every plan is empty. Thread-safe.
 *
 * <p>In all methods, {@code from} is empty at the start of a pass, and afterwards the {@link Plan#next} of the previous call. If that plan
 * had a command, the caller may advance only once the command has taken effect. {@code keysMax} is a target: the unit of work that reaches
 * it is still completed.
 */
public interface TrimView {
    /**
     * One step of a pass.
     *
     * @param command empty if this step found nothing to change
     * @param next where the pass continues
     * @param finished true if the pass has reached its end
     */
    record Plan(Optional<Trim> command, ByteString next, boolean finished) {}

    /**
     * Plans the deletion of the runs whose retention had passed at {@code nowMs}. It also prunes the delivery state of the runs that
     * earlier plans deleted.
     */
    Plan history(ByteString from, MessageRetention retention, long nowMs, int keysMax);

    /** Plans with one cutoff for all conversations. */
    default Plan history(ByteString from, long cutoffMs, int keysMax) {
        return history(from, new MessageRetention(0, 0, 0), cutoffMs, keysMax);
    }

    /** Like {@link #history}, for only the groups and queues whose retention is {@linkplain MessageRetention#isShort short} and below the default. */
    Plan shortHistory(ByteString from, MessageRetention retention, long nowMs, int keysMax);

    /** Returns the position in {@link #history} that the last applied plan stored. */
    ByteString storedPosition();

    /** Plans the deletion of the expiry tasks that are due within {@code aheadMs} and have no pending message left. */
    Plan expiries(ByteString from, long aheadMs, int keysMax);

    /** Plans the deletion of the retention tasks from before log format 14, which ticks no longer run. */
    Plan obsoleteTasks(ByteString from, int keysMax);
}
