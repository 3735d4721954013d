package io.peerlink.server.edge.api;

import com.google.protobuf.Message;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import java.util.concurrent.CompletableFuture;

/** Everything that a protocol adapter can ask of a router. Thread-safe. No method throws or blocks. */
public interface ClientApi {
    /**
     * Executes a unary call. The future completes on any thread. {@code ErrorMapper.error(Throwable)} translates its
     * failure.
     */
    <Q extends Message, R extends Message> CompletableFuture<R> call(
            Operation<Q, R> operation, Q request, CallContext caller);

    /** Starts a session and requests its first frame. The adapter reports the transport's events to the result. */
    SessionCallbacks openSession(SessionTransport transport);

    /** Returns the requests in progress, and whether this router hands its clients over. */
    OpenRequests requests();
}
