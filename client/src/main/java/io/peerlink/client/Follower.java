package io.peerlink.client;

import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running {@link BackEnd#follow} or {@link BackEnd#catchUp}. Its thread does not keep the JVM alive, so wait for {@link #ended}. Thread-safe. */
public final class Follower implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Follower.class);

    private final FollowLoop loop;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Thread thread = new Thread(this::run, "peerlink-follow");

    private Follower(FollowLoop loop) {
        this.loop = loop;
    }

    static Follower start(FollowLoop loop) {
        Follower follower = new Follower(loop);
        follower.thread.setDaemon(true);
        follower.thread.start();
        return follower;
    }

    private void run() {
        try {
            loop.run();
            ended.complete(null);
        } catch (Exception | Error failure) {
            LOGGER.error("the feed reader has ended", failure);
            ended.completeExceptionally(failure);
        }
    }

    /**
     * Returns a future that completes when the follower has caught up or was closed, and has saved its position. It fails with the exception of the
     * handler or the store, or with a permanent error such as NOT_PERMITTED.
     */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Stops the follower. Unless the handler calls it, this waits for a running call of the handler. */
    @Override
    public void close() {
        loop.stop();
        if (!Thread.currentThread().equals(thread)) {
            ended.exceptionally(failure -> null).join();
        }
    }
}
