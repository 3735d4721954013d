package io.peerlink.server.edge.web.routes.websocket;

import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.RouterFrame;
import io.vertx.core.http.HttpClosedException;
import java.io.IOException;
import java.util.Optional;

/** Chooses the status code with which a WebSocket closes (RFC 6455, section 7.4.1). */
final class CloseCodes {
    private CloseCodes() {}

    /** Returns the close code to use if this frame is the last one. */
    static WebSocketCloseStatus after(RouterFrame frame) {
        if (frame.hasGoingAway()) {
            return WebSocketCloseStatus.ENDPOINT_UNAVAILABLE;
        }
        return frame.hasError() ? after(frame.getError()) : WebSocketCloseStatus.NORMAL_CLOSURE;
    }

    private static WebSocketCloseStatus after(Error error) {
        return switch (error.getCode()) {
            // These do not end a session.
            case NOT_SUBSCRIBED, CURSOR_BEYOND_HEAD -> WebSocketCloseStatus.NORMAL_CLOSURE;
            case INTERNAL -> WebSocketCloseStatus.INTERNAL_SERVER_ERROR;
            // 1013 (try again later) is newer than the RFC, and some clients treat it as a protocol error.
            default ->
                error.getRetryable()
                        ? WebSocketCloseStatus.ENDPOINT_UNAVAILABLE
                        : WebSocketCloseStatus.POLICY_VIOLATION;
        };
    }

    /** Returns the close code for a socket's failure, or empty if the connection is lost, so that the client can be told nothing. */
    static Optional<WebSocketCloseStatus> ofFailure(Throwable failure) {
        if (failure instanceof IOException || failure instanceof HttpClosedException) {
            return Optional.empty();
        }
        return Optional.of(
                failure instanceof CorruptedWebSocketFrameException corrupted
                        ? corrupted.closeStatus()
                        : WebSocketCloseStatus.PROTOCOL_ERROR);
    }
}
