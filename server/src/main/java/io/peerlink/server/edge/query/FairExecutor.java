package io.peerlink.server.edge.query;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Runs tasks round-robin by peer, so that a busy peer delays only its own queries.
 *
 * <p>The queue of the underlying executor bounds the waiting tasks. That executor must not run tasks on the calling
 * thread. Thread-safe.
 */
final class FairExecutor {
    private final Executor threads;
    /** The peers with queued tasks, in round-robin order. */
    private final Map<String, ArrayDeque<Runnable>> waiting = new LinkedHashMap<>();

    FairExecutor(Executor threads) {
        this.threads = threads;
    }

    /** Queues a task. Throws {@link java.util.concurrent.RejectedExecutionException} if the underlying executor rejects it. */
    synchronized void execute(String peer, Runnable task) {
        // Submit first, because the executor may reject the task. runNext waits for this lock, so it will find the
        // task.
        threads.execute(this::runNext);
        waiting.computeIfAbsent(peer, name -> new ArrayDeque<>()).add(task);
    }

    private void runNext() {
        next().run();
    }

    /** Removes the next task. One always exists, because each queued task schedules exactly one call. */
    private synchronized Runnable next() {
        Iterator<Map.Entry<String, ArrayDeque<Runnable>>> turns =
                waiting.entrySet().iterator();
        Map.Entry<String, ArrayDeque<Runnable>> turn = turns.next();
        String peer = turn.getKey();
        ArrayDeque<Runnable> tasks = turn.getValue();
        turns.remove();
        Runnable next = tasks.remove();
        if (!tasks.isEmpty()) {
            waiting.put(peer, tasks);
        }
        return next;
    }
}
