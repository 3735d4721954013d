package io.peerlink.server.edge.limits;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Accepts the connections of one port no faster than the router works through them. The others wait in the kernel's backlog, where they
 * cost no CPU time. A router that accepted a whole crowd at once would serve everybody slowly, so clients would time out and return.
 *
 * <p>After each step of connections, the port pauses until their event loops have made two turns, and the TLS threads have reached the end
 * of their queue. The pause never waits for a client, so slow and silent clients cannot block the port.
 *
 * <p>Call it only on the thread that accepts.
 */
public final class AcceptPacer {
    public static final int STEP_CONNECTIONS = 64;

    /** One overloaded thread must not close the port to everybody. */
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

    private final ScheduledExecutorService acceptor;
    private final Consumer<Boolean> setAccepting;
    private final Executor handshakes;
    private final Set<ScheduledExecutorService> loops = new HashSet<>();
    private int accepted;

    /**
     * @param acceptor the thread that accepts, on which {@code setAccepting} is called
     * @param handshakes the threads that compute TLS handshakes
     */
    public AcceptPacer(ScheduledExecutorService acceptor, Consumer<Boolean> setAccepting, Executor handshakes) {
        this.acceptor = acceptor;
        this.setAccepting = setAccepting;
        this.handshakes = handshakes;
    }

    /** Counts a connection that was handed to this event loop. Refused connections cost little, and must not be counted. */
    public void accepted(ScheduledExecutorService loop) {
        loops.add(loop);
        if (++accepted == STEP_CONNECTIONS) {
            pause();
            loops.clear();
            accepted = 0;
        }
    }

    private void pause() {
        setAccepting.accept(false);
        AtomicBoolean paused = new AtomicBoolean(true);
        Runnable resume = () -> {
            if (paused.getAndSet(false)) {
                setAccepting.accept(true);
            }
        };
        var limit = acceptor.schedule(resume, PAUSE_MAX.toNanos(), TimeUnit.NANOSECONDS);
        CompletableFuture.allOf(loops.stream().map(AcceptPacer::twoTurns).toArray(CompletableFuture<?>[]::new))
                // If the TLS threads refuse the task because their queue is full, the limit ends the pause.
                .thenRunAsync(() -> {}, handshakes)
                .thenRunAsync(resume, acceptor)
                .thenRun(() -> limit.cancel(false));
    }

    /** A task that an event loop schedules for itself runs only after the loop has served its sockets again. */
    private static CompletableFuture<Void> twoTurns(ScheduledExecutorService loop) {
        Executor nextTurn = task -> loop.schedule(task, 0, TimeUnit.NANOSECONDS);
        CompletableFuture<Void> turned = new CompletableFuture<>();
        try {
            loop.execute(() -> nextTurn.execute(() -> nextTurn.execute(() -> turned.complete(null))));
        } catch (RejectedExecutionException e) {
            // The router is stopping.
            turned.complete(null);
        }
        return turned;
    }
}
