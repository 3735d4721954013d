package io.peerlink.server.housekeeping;

import com.google.protobuf.ByteString;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TrimView;
import java.time.Duration;
import java.util.function.BiFunction;

/** Schedules the deletion of tasks that have nothing left to do. The position only moves forward. */
final class TaskSweep implements Sweep {
    /** An expiry task is deleted this long before it is due. If the sweeper misses it, a tick runs it as usual. */
    private static final Duration EXPIRY_AHEAD = Duration.ofSeconds(10);

    private final BiFunction<TrimView, ByteString, TrimView.Plan> planner;
    private final Duration pause;
    private final Duration idlePause;
    private ByteString position = ByteString.EMPTY;
    private long dueNanos;

    private TaskSweep(
            BiFunction<TrimView, ByteString, TrimView.Plan> planner,
            Duration pause,
            Duration idlePause,
            long nowNanos) {
        this.planner = planner;
        this.pause = pause;
        this.idlePause = idlePause;
        this.dueNanos = nowNanos;
    }

    static TaskSweep ofExpiries(long nowNanos) {
        return new TaskSweep(
                (trims, from) -> trims.expiries(from, EXPIRY_AHEAD.toMillis(), KEYS_PER_TRIM),
                Duration.ZERO,
                Duration.ofSeconds(1),
                nowNanos);
    }

    /** Finds nothing until the cluster has raised its format, so it keeps polling. */
    static TaskSweep ofObsolete(long nowNanos) {
        return new TaskSweep(
                (trims, from) -> trims.obsoleteTasks(from, KEYS_PER_TRIM),
                Duration.ofMillis(20),
                Duration.ofMinutes(1),
                nowNanos);
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    @Override
    public TrimView.Plan plan(StateView view, long nowNanos) {
        return planner.apply(view.trims(), position);
    }

    @Override
    public void advance(TrimView.Plan plan, long nowNanos) {
        position = plan.next();
        dueNanos = nowNanos + (plan.finished() ? idlePause : pause).toNanos();
    }
}
