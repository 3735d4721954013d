package io.peerlink.server.link;

import io.peerlink.server.raft.LogUnavailableException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread and the monotonic clock of the links and of the components that use them. */
public final class LinkThread implements Executor, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LinkThread.class);

    private final ScheduledExecutorService thread;
    private final LongSupplier nanoTime;
    private final Consumer<RuntimeException> onFailure;

    /** Creates a dedicated thread, which logs the failures of its tasks. */
    public LinkThread() {
        this(
                Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "links")),
                System::nanoTime,
                failure -> LOGGER.error("a task of the router links failed", failure));
    }

    /** Takes ownership of the executor, which must have one thread. */
    public LinkThread(ScheduledExecutorService thread, LongSupplier nanoTime, Consumer<RuntimeException> onFailure) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.onFailure = onFailure;
    }

    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Drops the task if the thread is closed. */
    @Override
    public void execute(Runnable task) {
        after(0, task);
    }

    public void after(long millis, Runnable task) {
        try {
            thread.schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOGGER.debug("closed");
        }
    }

    public void every(long millis, Runnable task) {
        thread.scheduleWithFixedDelay(() -> run(task), 0, millis, TimeUnit.MILLISECONDS);
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (LogUnavailableException e) {
            LOGGER.debug("the router is starting or stopping", e);
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
