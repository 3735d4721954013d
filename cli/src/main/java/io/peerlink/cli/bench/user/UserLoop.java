package io.peerlink.cli.bench.user;

import io.peerlink.cli.bench.support.WebClients;
import io.peerlink.client.RouterTrust;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The one thread on which all users and their events run. Thread-safe. */
public final class UserLoop implements Executor, AutoCloseable {
    private final Vertx vertx = WebClients.startVertx();
    private final Context context = vertx.getOrCreateContext();
    private final Transport transport;
    private volatile @Nullable Throwable failure;
    private volatile boolean closed;

    public UserLoop(Protocol protocol, RouterTrust trust) {
        vertx.exceptionHandler(cause -> failure = cause);
        transport = switch (protocol) {
            case WEBSOCKET -> new WebSocketTransport(vertx, this, trust);
            case GRPC -> new GrpcTransport(this, trust);
        };
    }

    /** Creates a user that tries the addresses in turn, once it is started. */
    public User newUser(String name, String token, List<String> addresses, UserEvents events) {
        return new User(
                name,
                token,
                addresses,
                transport,
                (delayMs, task) -> vertx.setTimer(delayMs, id -> task.run()),
                events);
    }

    /** Drops the task after {@link #close}, because gRPC's threads still report the ends of streams. */
    @Override
    public synchronized void execute(Runnable task) {
        if (!closed) {
            context.runOnContext(unused -> task.run());
        }
    }

    /** Runs a query on the loop and waits for it. Throws if any earlier task has thrown, because the results would be wrong. */
    public <T> T call(Supplier<T> query) {
        if (failure != null) {
            throw new IllegalStateException("the load generator failed: " + failure, failure);
        }
        return CompletableFuture.supplyAsync(query, this).join();
    }

    /** Runs the pending tasks, and ends the thread. */
    @Override
    public void close() {
        CompletableFuture.runAsync(() -> {}, this).join();
        synchronized (this) {
            closed = true;
        }
        vertx.close().await();
    }
}
