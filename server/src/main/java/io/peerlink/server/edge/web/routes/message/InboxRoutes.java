package io.peerlink.server.edge.web.routes.message;

import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.Failure;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.RejectRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.CredentialChecks;
import io.peerlink.server.edge.web.routes.common.Deadline;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes for long polls, event streams, acknowledgements and rejections. */
public final class InboxRoutes {
    private InboxRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("GET /v1/inbox", InboxRoutes::poll)
                        .withQuery("wait", "after", "limit", "receipts_only", "notices"),
                Route.of("POST /v1/inbox/ack", InboxRoutes::acknowledge).withFields("cursor"),
                Route.of("POST /v1/inbox/reject", InboxRoutes::reject).withFields("cursor", "reason", "attempts"),
                Route.of("GET /v1/events", InboxRoutes::events)
                        .withQuery("after", "receipts_only", "notices", "ticket")
                        .withAccess(Route.Access.PUBLIC));
    }

    private static ReceiveRequest.Builder request(Parameters query) {
        return ReceiveRequest.newBuilder()
                .setAfter(query.text("after").orElse(""))
                .setPageSize(query.pageSize())
                .setReportNotices(query.flag("notices"))
                .setReceiptsOnly(query.flag("receipts_only"));
    }

    private static CompletableFuture<Reply> poll(Exchange exchange) {
        ReceiveRequest.Builder request = request(exchange.query());
        Deadline deadline = Deadline.after(MessageRoutes.waitTime(exchange.query(), "wait", Duration.ZERO));
        return exchange.callIdempotent(
                        Operations.RECEIVE,
                        () -> request.setWaitMs(deadline.remainingMs()).build())
                .thenApply(page -> Reply.ok(Json.object(
                        "items", Json.array(page.getItemsList(), MessageJson::item), "cursor", page.getCursor())));
    }

    private static CompletableFuture<Reply> acknowledge(Exchange exchange) {
        AcknowledgeRequest request = AcknowledgeRequest.newBuilder()
                .setCursor(exchange.fields().text("cursor"))
                .build();
        return exchange.callIdempotent(Operations.ACKNOWLEDGE, () -> request).thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> reject(Exchange exchange) {
        RejectRequest request = RejectRequest.newBuilder()
                .setCursor(exchange.fields().text("cursor"))
                .setFailure(Failure.newBuilder()
                        .setReason(exchange.fields().optionalText("reason").orElse(""))
                        .setAttempts(exchange.fields().count("attempts").orElse(1)))
                .build();
        return exchange.callIdempotent(Operations.REJECT, () -> request).thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> events(Exchange exchange) {
        ReceiveRequest.Builder request = request(exchange.query());
        // A browser repeats the original URL when it reconnects, so the header takes precedence.
        exchange.header("Last-Event-ID").filter(id -> !id.isEmpty()).ifPresent(request::setAfter);
        return CredentialChecks.authenticateStream(exchange)
                .thenCompose(self -> exchange.stream(() -> EventStream.open(exchange, request)));
    }
}
