package io.peerlink.server.edge.web.routes.account;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.ErasePeerRequest;
import io.peerlink.protocol.v1.EraseSelfRequest;
import io.peerlink.protocol.v1.Erasure;
import io.peerlink.protocol.v1.GetErasureRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes that erase a peer and report the progress. */
public final class ErasureRoutes {
    private ErasureRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("DELETE /v1/me", ErasureRoutes::eraseSelf).withQuery("confirm"),
                Route.of("PUT /v1/cluster/erasures/{peer}", ErasureRoutes::erase)
                        .withFields("now")
                        .withAccess(Route.Access.OPERATOR),
                Route.of("GET /v1/cluster/erasures/{peer}", ErasureRoutes::progress)
                        .withAccess(Route.Access.OPERATOR));
    }

    private static CompletableFuture<Reply> eraseSelf(Exchange exchange) {
        EraseSelfRequest request = EraseSelfRequest.newBuilder()
                .setConfirm(exchange.query().text("confirm").orElse(""))
                .build();
        return exchange.call(Operations.ERASE_SELF, request)
                .thenApply(done -> Reply.accepted(Json.object("peer", exchange.peer(), "state", "HIDDEN")));
    }

    private static CompletableFuture<Reply> erase(Exchange exchange) {
        ErasePeerRequest request = ErasePeerRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setPurgeNow(exchange.fields().flag("now"))
                .build();
        return exchange.callIdempotent(Operations.ERASE_PEER, () -> request)
                .thenApply(erasure -> Reply.accepted(toJson(erasure)));
    }

    private static CompletableFuture<Reply> progress(Exchange exchange) {
        return exchange.call(
                        Operations.GET_ERASURE,
                        GetErasureRequest.newBuilder()
                                .setPeer(exchange.path("peer"))
                                .build())
                .thenApply(erasure -> Reply.ok(toJson(erasure)));
    }

    private static JsonObject toJson(Erasure erasure) {
        return Json.object(
                "peer",
                erasure.getPeer(),
                "state",
                erasure.getState().name().replace("ERASURE_", ""),
                "requested_at",
                Json.time(erasure.getRequestedAtMs()),
                "deleted_at",
                Json.time(erasure.getDeletedAtMs()),
                "waiting_for",
                Json.array(erasure.getWaitingForList(), router -> router));
    }
}
