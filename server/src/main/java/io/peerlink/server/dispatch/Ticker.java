package io.peerlink.server.dispatch;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Tick;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeListener;
import io.peerlink.statemachine.Outcome;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The leader's heartbeat through the log: moves the cluster clock, expires and trims. It also gives an idle cluster a
 * regular write, without which a follower that lost its log is never found to be behind (a fault of Ratis 3.3.0).
 */
public final class Ticker implements AutoCloseable {
    /** Sends wait while a tick is applied, so work is normally done in small ticks with other entries in between. */
    static final int ROWS_PER_TICK = 300;

    /** The budget once small ticks have not finished the work within a period. It lasts until a period ends without work left. */
    static final int ROWS_PER_TICK_WHEN_BEHIND = 3_000;

    /** A tick that follows the previous one this much later than planned means that the cluster could not serve. */
    private static final long OUTAGE_MS_MIN = 1_000;

    private final CommandBatcher batcher;
    private final long periodMs;
    private final Tick tick;
    private final AtomicBoolean leading = new AtomicBoolean();
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private volatile boolean behind;
    private volatile long proposedAtMs;
    private volatile long servingSinceMs;
    private final ScheduledExecutorService timer;
    private final ScheduledFuture<?> schedule;

    /** Ticks on a thread of its own. */
    public Ticker(CommandBatcher batcher, ServerConfig config) {
        this(batcher, config, Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "tick")));
    }

    /** Ticks on {@code timer}, which it takes over. */
    public Ticker(CommandBatcher batcher, ServerConfig config, ScheduledExecutorService timer) {
        this.batcher = batcher;
        this.timer = timer;
        this.tick = Tick.newBuilder()
                .setHistoryRetentionMs(config.retention().history().toMillis())
                .setIncarnationRetentionMs(config.retention().incarnations().toMillis())
                .setReceiptRetentionMs(config.retention().receipts().toMillis())
                .build();
        this.periodMs = config.tick().toMillis();
        this.schedule = timer.scheduleAtFixedRate(this::onPeriod, periodMs, periodMs, TimeUnit.MILLISECONDS);
    }

    /** Only the leader ticks. */
    public void setLeading(boolean leads) {
        if (leads && !leading.get()) {
            proposedAtMs = batcher.clockMs();
            servingSinceMs = proposedAtMs;
        }
        leading.set(leads);
    }

    private void onPeriod() {
        behind = inFlight.get();
        propose();
    }

    private void propose() {
        // One at a time: a log without a majority must not pile up ticks.
        if (leading.get() && inFlight.compareAndSet(false, true)) {
            long nowMs = batcher.clockMs();
            if (nowMs - proposedAtMs > periodMs + OUTAGE_MS_MIN) {
                servingSinceMs = nowMs;
            }
            proposedAtMs = nowMs;
            Tick.Builder next = tick.toBuilder()
                    .setProposedAtMs(nowMs)
                    .setServingSinceMs(servingSinceMs)
                    .setRowsMax(behind ? ROWS_PER_TICK_WHEN_BEHIND : ROWS_PER_TICK);
            batcher.submit(
                    CommandBatcher.ROUTER, Command.newBuilder().setTick(next).build(), new TickOutcome());
        }
    }

    private final class TickOutcome implements OutcomeListener {
        @Override
        public void onOutcome(Outcome outcome) {
            inFlight.set(false);
            if (outcome instanceof Outcome.Ticked ticked && ticked.workLeft()) {
                propose();
            }
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            inFlight.set(false);
        }
    }

    @Override
    public void close() {
        schedule.cancel(false);
        timer.shutdownNow();
    }
}
