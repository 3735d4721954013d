package io.peerlink.server.edge.web.routes.operator;

import io.peerlink.protocol.v1.AppointOwnerRequest;
import io.peerlink.protocol.v1.CancelPeerScheduleRequest;
import io.peerlink.protocol.v1.HoldRequest;
import io.peerlink.protocol.v1.HoldState;
import io.peerlink.protocol.v1.ListPeerSchedulesRequest;
import io.peerlink.protocol.v1.RemoveAnyWebhookRequest;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.message.ScheduleRoutes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The routes that an operator needs after a leaked token, an erasure or a restore. */
public final class RecoveryRoutes {
    private RecoveryRoutes() {}

    public static List<Route> all() {
        return Stream.of(
                        Route.of("GET /v1/cluster/scheduled", exchange -> schedules(exchange, ""))
                                .withQuery("after", "limit"),
                        Route.of(
                                        "GET /v1/cluster/peers/{peer}/scheduled",
                                        exchange -> schedules(exchange, exchange.path("peer")))
                                .withQuery("after", "limit"),
                        Route.of(
                                "DELETE /v1/cluster/peers/{peer}/scheduled/{schedule}", RecoveryRoutes::cancelSchedule),
                        Route.of("DELETE /v1/cluster/webhooks/{owner}", RecoveryRoutes::removeWebhook),
                        Route.of("PUT /v1/cluster/groups/{group}/owners/{peer}", RecoveryRoutes::appointOwner),
                        Route.of("GET /v1/cluster/hold", exchange -> hold(exchange, Operations.GET_HOLD)),
                        Route.of("DELETE /v1/cluster/hold", exchange -> hold(exchange, Operations.RELEASE_HOLD)))
                .map(route -> route.withAccess(Route.Access.OPERATOR))
                .toList();
    }

    private static CompletableFuture<Reply> schedules(Exchange exchange, String peer) {
        ListPeerSchedulesRequest request = ListPeerSchedulesRequest.newBuilder()
                .setPeer(peer)
                .setAfter(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(Operations.LIST_PEER_SCHEDULES, request)
                .thenApply(page -> ScheduleRoutes.page(exchange, page));
    }

    private static CompletableFuture<Reply> cancelSchedule(Exchange exchange) {
        CancelPeerScheduleRequest.Builder request = CancelPeerScheduleRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setSchedule(Parameters.parseNumber("the schedule id", exchange.path("schedule")));
        return exchange.callIdempotent(Operations.CANCEL_PEER_SCHEDULE, request::build)
                .thenApply(scheduled -> ScheduleRoutes.cancelled(exchange, scheduled));
    }

    private static CompletableFuture<Reply> removeWebhook(Exchange exchange) {
        RemoveAnyWebhookRequest.Builder request =
                RemoveAnyWebhookRequest.newBuilder().setOwner(exchange.path("owner"));
        return exchange.callIdempotent(Operations.REMOVE_ANY_WEBHOOK, request::build)
                .thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> appointOwner(Exchange exchange) {
        AppointOwnerRequest.Builder request = AppointOwnerRequest.newBuilder()
                .setGroup(exchange.path("group"))
                .setPeer(exchange.path("peer"));
        return exchange.callIdempotent(Operations.APPOINT_OWNER, request::build).thenApply(done -> Reply.NO_CONTENT);
    }

    private static CompletableFuture<Reply> hold(Exchange exchange, Operation<HoldRequest, HoldState> operation) {
        return exchange.callIdempotent(operation, HoldRequest::getDefaultInstance)
                .thenApply(state -> Reply.ok(Json.object("held", state.getHeld())));
    }
}
