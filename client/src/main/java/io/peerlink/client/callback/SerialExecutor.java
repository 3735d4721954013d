package io.peerlink.client.callback;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks one at a time and in order on an executor that promises neither. The callers bound what they put in. Guarded
 * by itself.
 */
public final class SerialExecutor implements Executor {
    private static final Logger LOGGER = LoggerFactory.getLogger(SerialExecutor.class);
    private static final ThreadLocal<Boolean> ON_A_LANE = ThreadLocal.withInitial(() -> false);

    private final Executor executor;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean running;
    private volatile @Nullable Thread runner;

    /** A lane on {@code executor}, which the caller owns. */
    public SerialExecutor(Executor executor) {
        DelayedRetry.prepare();
        this.executor = executor;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            tasks.add(task);
            if (running) {
                return;
            }
            running = true;
        }
        begin();
    }

    private void begin() {
        try {
            try {
                executor.execute(this::run);
            } catch (RejectedExecutionException e) {
                // The program shut its executor down before its client. Its futures must complete all the same.
                Thread thread = new Thread(this::run, "peerlink-callback");
                thread.setDaemon(true);
                thread.start();
            }
        } catch (Throwable e) {
            // No memory, or no further thread.
            DelayedRetry.attempt(this::begin);
        }
    }

    /**
     * Whether the caller must not wait for this lane's tasks, as they may need its thread: it runs one of them, or one of another
     * lane while no thread has begun here, and the executor may have no other.
     */
    public boolean mayNeedCaller() {
        Thread now = runner;
        return now == null ? ON_A_LANE.get() : now == Thread.currentThread();
    }

    private void run() {
        synchronized (this) {
            if (runner != null) {
                // The executor took the task, though it said that it could not.
                return;
            }
            runner = Thread.currentThread();
        }
        boolean within = ON_A_LANE.get();
        ON_A_LANE.set(true);
        boolean done = false;
        try {
            runAll();
            done = true;
        } finally {
            ON_A_LANE.set(within);
            if (!done) {
                runner = null;
                begin();
            }
        }
    }

    private void runAll() {
        while (true) {
            Runnable task;
            synchronized (this) {
                task = tasks.poll();
                if (task == null) {
                    runner = null;
                    running = false;
                    return;
                }
            }
            try {
                task.run();
            } catch (Throwable e) {
                // Also an Error: the tasks behind this one must run.
                LOGGER.warn("a callback threw an exception", e);
            }
        }
    }
}
