package io.peerlink.server.housekeeping;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Tick;
import io.peerlink.server.config.Retention;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Outcome;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes the leader's periodic tick, which advances the cluster clock, expires messages and runs the other due tasks.
 *
 * <p>The tick also gives an idle cluster a regular write. Without one, Ratis 3.3.0 never detects that a follower has lost its log.
 */
public final class Ticker implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Ticker.class);

    /** Sends wait while a tick is applied, so work is normally done in small ticks with other entries in between. */
    static final int ROWS_PER_TICK = 300;

    /** The budget once small ticks have not finished the work within a period. It lasts until a period ends without work left. */
    static final int ROWS_PER_TICK_WHEN_BEHIND = 3_000;

    /** A tick that is delayed by more than this indicates that the cluster was unavailable. */
    private static final long OUTAGE_MS_MIN = 1_000;

    private final CommandBatcher batcher;
    private final long periodMs;
    private final LinearizableReads reads;
    private final Retention retention;
    private final AtomicBoolean leading = new AtomicBoolean();
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private volatile Tick tick = Tick.getDefaultInstance();
    private volatile boolean behind;
    private volatile long proposedAtMs;
    private volatile long servingSinceMs;
    private final ScheduledExecutorService timer;
    private final ScheduledFuture<?> schedule;

    /** Creates a ticker with a dedicated thread. */
    public Ticker(CommandBatcher batcher, LinearizableReads reads, ServerConfig config) {
        this(batcher, reads, config, Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "tick")));
    }

    /** Creates a ticker that runs on {@code timer} and takes ownership of it. */
    public Ticker(
            CommandBatcher batcher, LinearizableReads reads, ServerConfig config, ScheduledExecutorService timer) {
        this.batcher = batcher;
        this.timer = timer;
        this.reads = reads;
        this.retention = config.retention();
        this.periodMs = config.tick().toMillis();
        this.schedule = timer.scheduleAtFixedRate(this::onPeriod, periodMs, periodMs, TimeUnit.MILLISECONDS);
    }

    /** Enables or disables ticks, which only the leader proposes. */
    public void setLeading(boolean leads) {
        if (leads && !leading.get()) {
            proposedAtMs = batcher.clockMs();
            servingSinceMs = proposedAtMs;
        }
        leading.set(leads);
    }

    private void onPeriod() {
        behind = inFlight.get();
        if (!leading.get()) {
            return;
        }
        try {
            tick = tickWith(reads.read(retention::inForce));
            propose();
        } catch (LogUnavailableException e) {
            LOGGER.debug("the state is closed", e);
        } catch (RuntimeException e) {
            // An exception would end the schedule.
            LOGGER.warn("skipped a tick, because the recorded retentions cannot be read", e);
        }
    }

    private static Tick tickWith(Retention retention) {
        return Tick.newBuilder()
                .setHistoryRetentionMs(retention.records().toMillis())
                .setIncarnationRetentionMs(retention.incarnations().toMillis())
                .setReceiptRetentionMs(retention.receipts().toMillis())
                .setPurgeDelayMs(retention.purgeDelay().toMillis())
                .build();
    }

    private void propose() {
        // Keep at most one tick in flight, so that ticks do not pile up while there is no quorum.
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

    private final class TickOutcome implements OutcomeCallback {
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
