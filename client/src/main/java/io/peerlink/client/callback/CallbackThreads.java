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
 * An unbounded pool of daemon threads for tasks that may block on each other. Idle threads exit. Thread-safe.
 *
 * <p>Submitting a task wakes a thread only if no other thread is already waking up. A woken thread takes a task and, if more are queued,
 * wakes the next thread before it runs its own. A burst of short tasks, such as the outcomes of one log entry, therefore causes few
 * wakeups. Go's scheduler uses the same technique (runtime/proc.go, "Worker thread parking/unparking").
 */
public final class CallbackThreads implements Executor {
    private static final Logger LOGGER = LoggerFactory.getLogger(CallbackThreads.class);
    private static final long IDLE_SECONDS = 5;

    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean wakeupPending = new AtomicBoolean();

    public CallbackThreads() {
        this(new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                CallbackThreads::daemon));
    }

    /** @param threads must start each task immediately */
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
        wakeThread();
    }

    private void wakeThread() {
        if (wakeupPending.compareAndSet(false, true)) {
            try {
                threads.execute(this::work);
            } catch (OutOfMemoryError e) {
                // No more threads can be created. An existing thread will run the task, or the retry will start a new
                // one.
                wakeupPending.set(false);
                DelayedRetry.schedule(this::wakeThread);
                LOGGER.warn("cannot start another callback thread; retrying", e);
            }
        }
    }

    private void work() {
        // Clear the flag before polling, so that any task added from now on wakes another thread.
        wakeupPending.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                if (!tasks.isEmpty()) {
                    wakeThread();
                }
            } finally {
                task.run();
            }
        }
    }
}
