package io.peerlink.server.edge.web.routes;

import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetSelfRequest;
import io.peerlink.protocol.v1.GetSelfResponse;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Long polls, event streams and acknowledgements. */
final class InboxRoutes {
    private static final Duration TICKET_LIFETIME_MAX = Duration.ofMinutes(15);

    private InboxRoutes() {}

    static List<Route> all() {
        return List.of(
                Route.of("GET /v1/inbox", InboxRoutes::poll).withQuery("wait", "after", "limit", "receipts_only"),
                Route.of("POST /v1/inbox/ack", InboxRoutes::acknowledge).withFields("cursor"),
                Route.of("GET /v1/events", InboxRoutes::events)
                        .withQuery("after", "receipts_only", "ticket")
                        .withAccess(Route.Access.PUBLIC));
    }

    private static ReceiveRequest.Builder request(Parameters query) {
        return ReceiveRequest.newBuilder()
                .setAfter(query.text("after").orElse(""))
                .setPageSize(query.pageSize())
                .setReceiptsOnly(query.flag("receipts_only"));
    }

    private static CompletableFuture<Reply> poll(Exchange exchange) {
        ReceiveRequest.Builder request = request(exchange.query());
        long endNanos = System.nanoTime()
                + MessageRoutes.waitTime(exchange.query(), "wait", Duration.ZERO)
                        .toNanos();
        // An attempt after a failover waits only for the remaining time.
        return exchange.callIdempotent(
                        Operations.RECEIVE,
                        () -> request.setWaitMs(
                                        (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime())))
                                .build())
                .thenApply(page -> Reply.ok(Json.object(
                        "items", Json.array(page.getItemsList(), MessageJson::item), "cursor", page.getCursor())));
    }

    private static CompletableFuture<Reply> acknowledge(Exchange exchange) {
        AcknowledgeRequest request = AcknowledgeRequest.newBuilder()
                .setCursor(exchange.fields().text("cursor"))
                .build();
        return exchange.callIdempotent(Operations.ACKNOWLEDGE, () -> request).thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> events(Exchange exchange) {
        ReceiveRequest.Builder request = request(exchange.query());
        // A browser repeats the original URL when it reconnects, so the header takes precedence.
        exchange.header("Last-Event-ID").filter(id -> !id.isEmpty()).ifPresent(request::setAfter);
        Optional<String> ticket = exchange.query().text("ticket");
        ticket.ifPresent(exchange::useToken);
        exchange.requireToken();
        if (ticket.isEmpty()) {
            return EventStream.open(exchange, request);
        }
        return exchange.call(Operations.GET_SELF, GetSelfRequest.getDefaultInstance())
                .thenCompose(credential -> {
                    requireTicket(credential);
                    return EventStream.open(exchange, request);
                });
    }

    /** URLs end up in logs and histories, so a credential in one must be weak and short-lived. */
    private static void requireTicket(GetSelfResponse credential) {
        long latestMs = System.currentTimeMillis() + TICKET_LIFETIME_MAX.toMillis();
        if (!credential.getScopesList().equals(List.of(TokenScope.SCOPE_RECEIVE))
                || credential.getExpiresAtMs() == 0
                || credential.getExpiresAtMs() > latestMs) {
            throw new Problem(
                    403,
                    ErrorCode.NOT_PERMITTED,
                    "a ticket must have only the scope receive and expire within 15 minutes",
                    "revoke this token, because it appeared in a URL, and create one with scopes [receive] and ttl 10m");
        }
    }
}
