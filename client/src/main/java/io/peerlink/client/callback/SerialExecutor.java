package io.peerlink.client.callback;

import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An executor that runs tasks one at a time and in submission order on another executor.
 *
 * <p>It queues the tasks and submits a single task that drains the queue. The queue is unbounded, so callers must limit
 * what they submit. Thread-safe.
 */
public final class SerialExecutor implements Executor {
    private static final Logger LOGGER = LoggerFactory.getLogger(SerialExecutor.class);
    private static final ThreadLocal<Boolean> IN_SERIAL_TASK = ThreadLocal.withInitial(() -> false);

    private final Executor executor;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private boolean running;
    private volatile @Nullable Thread runner;

    /** Creates a serial executor on top of {@code executor}, which the caller owns. */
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
                // The application shut down its executor before closing the client. The futures must still complete.
                Thread thread = new Thread(this::run, "peerlink-callback");
                thread.setDaemon(true);
                thread.start();
            }
        } catch (Throwable e) {
            // Out of memory, or no thread could be created.
            DelayedRetry.schedule(this::begin);
        }
    }

    /**
     * Returns true if the caller could deadlock by waiting for this executor's tasks. That is the case if it is running
     * one of them. It is also the case if it is running a task of another serial executor while this one has no thread,
     * because the underlying executor may have only one.
     */
    public boolean mayNeedCaller() {
        Thread now = runner;
        return now == null ? IN_SERIAL_TASK.get() : now == Thread.currentThread();
    }

    private void run() {
        synchronized (this) {
            if (runner != null) {
                // The executor ran the task although it had thrown an exception, so the retry is a duplicate.
                return;
            }
            runner = Thread.currentThread();
        }
        boolean within = IN_SERIAL_TASK.get();
        IN_SERIAL_TASK.set(true);
        boolean done = false;
        try {
            runAll();
            done = true;
        } finally {
            IN_SERIAL_TASK.set(within);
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
                // Catch Errors too, because the remaining tasks must still run.
                LOGGER.warn("a callback threw an exception", e);
            }
        }
    }
}
