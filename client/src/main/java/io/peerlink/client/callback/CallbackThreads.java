package io.peerlink.client.callback;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Daemon threads for tasks that may wait for one another: as many as it takes, so that none waits for another's end. Idle ones end.
 * A task wakes a thread only if none is on its way already: who comes takes what is there, and before it begins calls the next
 * one if there is more. So many short tasks at once, as when the outcomes of an entry come in, cost few wakings. Go's scheduler
 * wakes its threads like this (runtime/proc.go, "Worker thread parking/unparking"). Thread-safe.
 */
public final class CallbackThreads implements Executor {
    private static final Logger LOGGER = LoggerFactory.getLogger(CallbackThreads.class);
    private static final long IDLE_SECONDS = 5;

    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isOneOnItsWay = new AtomicBoolean();

    public CallbackThreads() {
        this(new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                CallbackThreads::daemon));
    }

    /** {@code threads}: begins each task at once. */
    CallbackThreads(Executor threads) {
        DelayedRetry.prepare();
        this.threads = threads;
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "peerlink-callback");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        callOne();
    }

    private void callOne() {
        if (isOneOnItsWay.compareAndSet(false, true)) {
            try {
                threads.execute(this::work);
            } catch (OutOfMemoryError e) {
                // The system gives no more threads: one that is there takes the task, or there is one again soon.
                isOneOnItsWay.set(false);
                DelayedRetry.schedule(this::callOne);
                LOGGER.warn("cannot start another callback thread; retrying", e);
            }
        }
    }

    private void work() {
        // First: who adds a task from now on calls another.
        isOneOnItsWay.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                if (!tasks.isEmpty()) {
                    callOne();
                }
            } finally {
                task.run();
            }
        }
    }
}
