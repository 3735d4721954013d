package io.peerlink.server.edge.query;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Work of many peers on a few threads. Peers take turns with one piece each, so whoever asks for much waits for himself, and not the
 * others for him. Any thread. Bound: that of the threads' queue. The threads must be others than those who ask.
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
