package io.peerlink.server.edge.web.routes.message;

import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.routes.common.EventWriter;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A stream of server-sent events, built from consecutive long polls.
 *
 * <p>The next poll starts only after the previous events were written to the socket, so a slow reader holds one page at
 * most. Each poll authenticates again, so the stream ends with its token.
 */
final class EventStream {
    private final Exchange exchange;
    private final ReceiveRequest.Builder request;
    private final EventWriter writer;

    private EventStream(Exchange exchange, ReceiveRequest.Builder request) {
        this.exchange = exchange;
        this.writer = new EventWriter(exchange, () -> {});
        this.request = request.setWaitMs((int) writer.heartbeatInterval().toMillis());
    }

    /** Opens the stream. The first poll does not wait, so that a bad token or cursor gets an error status. */
    static CompletableFuture<Reply> open(Exchange exchange, ReceiveRequest.Builder request) {
        return exchange.callIdempotent(Operations.RECEIVE, request::build).thenApply(first -> {
            if (!exchange.isClosed()) {
                new EventStream(exchange, request).write(first);
            }
            return Reply.STREAMING;
        });
    }

    private void write(ReceiveResponse page) {
        request.setAfter(page.getCursor());
        String events = page.getItemsList().stream()
                .map(item -> "id: " + item.getCursor() + "\n" + EventWriter.event(MessageJson.item(item)))
                .collect(Collectors.joining());
        writer.write(events.isEmpty() ? EventWriter.COMMENT : events).onSuccess(written -> poll());
    }

    private void poll() {
        if (exchange.requests().isLeaving()) {
            // The drain ends only polls that wait, and those of a busy stream never do.
            writer.end(ErrorMapper.notLeader(Optional.empty()));
            return;
        }
        exchange.callIdempotent(Operations.RECEIVE, request::build).whenComplete((page, failure) -> {
            if (exchange.isClosed()) {
                return;
            }
            if (failure == null) {
                write(page);
            } else {
                writer.end(Problem.of(failure).error());
            }
        });
    }
}
