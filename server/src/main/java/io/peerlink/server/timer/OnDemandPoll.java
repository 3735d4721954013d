package io.peerlink.server.timer;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A poll that runs only from an event until it finds that nothing is left to watch. Thread-safe. */
public final class OnDemandPoll {
    private static final Logger LOGGER = LoggerFactory.getLogger(OnDemandPoll.class);

    private final ScheduledExecutorService executor;
    private final long periodMs;
    private final BooleanSupplier step;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /**
     * @param executor must have one thread
     * @param step returns true if it must run again; a step that fails is logged, and runs again
     */
    public OnDemandPoll(ScheduledExecutorService executor, long periodMs, BooleanSupplier step) {
        this.executor = executor;
        this.periodMs = periodMs;
        this.step = step;
    }

    /** Ensures that a step begins after this call, within one period. It costs one volatile read while the poll is active. */
    public void wake() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            try {
                executor.schedule(this::run, periodMs, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOGGER.debug("closed");
            }
        }
    }

    private void run() {
        // An event during the step must cause another one.
        scheduled.set(false);
        boolean again = true;
        try {
            again = step.getAsBoolean();
        } catch (RuntimeException e) {
            if (!executor.isShutdown()) {
                LOGGER.error("a periodic task failed and will be retried", e);
            }
        }
        if (again) {
            wake();
        }
    }
}
