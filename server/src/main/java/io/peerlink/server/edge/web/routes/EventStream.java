package io.peerlink.server.edge.web.routes;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.server.edge.WebObserver;
import io.peerlink.server.edge.WebObserver.StreamKind;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.concurrent.CompletableFuture;

/**
 * A stream of server-sent events, built from consecutive long polls.
 *
 * <p>The next poll starts only after the previous events were written to the socket, so a slow reader holds one page at
 * most. Each poll authenticates again and finds the current leader, so the stream ends with its token and survives a
 * failover.
 */
final class EventStream {
    /** Each empty poll writes a comment, which keeps proxies from closing the connection. */
    private static final int HEARTBEAT_MS = 20_000;

    private final Exchange exchange;
    private final ReceiveRequest.Builder request;
    private final HttpServerResponse response;

    private EventStream(Exchange exchange, ReceiveRequest.Builder request) {
        this.exchange = exchange;
        this.request = request;
        this.response = exchange.request().response();
    }

    /** The first poll does not wait, so that a bad token or cursor gets an error status. */
    static CompletableFuture<Reply> open(Exchange exchange, ReceiveRequest.Builder request) {
        WebObserver observer = exchange.services().observer();
        return exchange.callIdempotent(Operations.RECEIVE, request::build).thenApply(first -> {
            if (!exchange.isClosed()) {
                observer.streamsChanged(StreamKind.EVENTS, 1);
                exchange.onClosed(() -> observer.streamsChanged(StreamKind.EVENTS, -1));
                new EventStream(exchange, request.setWaitMs(HEARTBEAT_MS)).begin(first);
            }
            return Reply.STREAMING;
        });
    }

    private void begin(ReceiveResponse first) {
        response.setChunked(true)
                .putHeader("Content-Type", "text/event-stream; charset=utf-8")
                // Disables response buffering in nginx.
                .putHeader("X-Accel-Buffering", "no");
        exchange.connection().consumed();
        write(first);
    }

    private void write(ReceiveResponse page) {
        request.setAfter(page.getCursor());
        Buffer events = Buffer.buffer(page.getItemsCount() == 0 ? ":\n\n" : "");
        for (InboxItem item : page.getItemsList()) {
            // JSON escapes line breaks, so a message cannot end its event.
            events.appendString("id: " + item.getCursor() + "\ndata: " + MessageJson.item(item) + "\n\n");
        }
        exchange.connection().streamProgressed();
        exchange.connection()
                .holdDuring(response.write(events), events.length())
                .onSuccess(written -> poll());
    }

    private void poll() {
        exchange.callIdempotent(Operations.RECEIVE, request::build).whenComplete((page, failure) -> {
            if (exchange.isClosed()) {
                return;
            }
            if (failure == null) {
                write(page);
            } else {
                end(Problem.of(failure).error());
            }
        });
    }

    private void end(Error error) {
        JsonObject item = Json.object(
                "type", "error",
                "code", error.getCode().name(),
                "message", error.getMessage(),
                "hint", error.getHint(),
                "retryable", error.getRetryable());
        exchange.close();
        response.end("data: " + item + "\n\n")
                .onComplete(written -> exchange.request().connection().close());
    }
}
