package io.peerlink.server.timer;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task whenever the monotonic clock reaches a multiple of its period. Tasks whose periods are multiples of each other therefore share
 * their thread's wake-ups. A task that fails is logged, and runs again.
 */
public final class Periodic {
    private static final Logger LOGGER = LoggerFactory.getLogger(Periodic.class);

    private final ScheduledExecutorService executor;
    private final long periodNanos;
    private final Runnable task;

    private Periodic(ScheduledExecutorService executor, long periodMs, Runnable task) {
        this.executor = executor;
        this.periodNanos = TimeUnit.MILLISECONDS.toNanos(periodMs);
        this.task = task;
    }

    /** Runs the task at once and then periodically, until the executor is shut down. */
    public static void startNow(ScheduledExecutorService executor, long periodMs, Runnable task) {
        new Periodic(executor, periodMs, task).schedule(0);
    }

    /** Like {@link #startNow}, but the first run follows after one period. */
    public static void start(ScheduledExecutorService executor, long periodMs, Runnable task) {
        new Periodic(executor, periodMs, task).schedule(TimeUnit.MILLISECONDS.toNanos(periodMs));
    }

    private void run() {
        try {
            task.run();
        } catch (RuntimeException | StackOverflowError e) {
            if (!executor.isShutdown()) {
                LOGGER.error("a periodic task failed and will be retried", e);
            }
        }
        schedule(periodNanos - Math.floorMod(System.nanoTime(), periodNanos));
    }

    private void schedule(long delayNanos) {
        try {
            executor.schedule(this::run, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOGGER.debug("closed");
        }
    }
}
