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
    /** Peers with work that waits, in the order of their turns. */
    private final Map<String, ArrayDeque<Runnable>> waiting = new LinkedHashMap<>();

    FairExecutor(Executor threads) {
        this.threads = threads;
    }

    /** Throws {@link java.util.concurrent.RejectedExecutionException} as the threads do. */
    synchronized void execute(String peer, Runnable task) {
        // First, as it may refuse; what it runs waits for this lock.
        threads.execute(this::runNext);
        waiting.computeIfAbsent(peer, name -> new ArrayDeque<>()).add(task);
    }

    private void runNext() {
        next().run();
    }

    /** There is one for each time that this is called. */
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
