package io.peerlink.server.edge.web.routes.message;

import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.MessageSelection;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes for cancelling and retracting messages. */
public final class WithdrawRoutes {
    private WithdrawRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of(
                        "POST /v1/conversations/{name}/messages/{n}/cancel",
                        exchange -> withdraw(exchange, Operations.CANCEL_MESSAGE, exchange.path("name"))),
                Route.of(
                        "DELETE /v1/conversations/{name}/messages/{n}",
                        exchange -> withdraw(exchange, Operations.RETRACT_MESSAGE, exchange.path("name"))));
    }

    public static CompletableFuture<Reply> withdraw(
            Exchange exchange, Operation<MessageSelection, GetStatusResponse> operation, String conversation) {
        MessageSelection message = MessageSelection.newBuilder()
                .setConversation(conversation)
                .setSequence(MessageRoutes.sequence(exchange))
                .build();
        return exchange.callIdempotent(operation, () -> message)
                .thenApply(status -> Reply.ok(MessageJson.status(status, message.getSequence())));
    }
}
