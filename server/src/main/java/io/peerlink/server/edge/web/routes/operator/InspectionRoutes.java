package io.peerlink.server.edge.web.routes.operator;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.DeadJob;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.ListPeerTokensRequest;
import io.peerlink.protocol.v1.ListPeersRequest;
import io.peerlink.protocol.v1.PeerSummary;
import io.peerlink.protocol.v1.PresenceState;
import io.peerlink.protocol.v1.RevokePeerTokenRequest;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.account.AccountRoutes;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.server.edge.web.routes.message.MessageRoutes;
import io.peerlink.server.edge.web.routes.queue.QueueRoutes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** An operator's view of all queues, messages and peers. No response contains a message body or header. */
public final class InspectionRoutes {
    private InspectionRoutes() {}

    public static List<Route> all() {
        return Stream.of(
                        Route.of(
                                        "GET /v1/cluster/queues",
                                        exchange -> QueueRoutes.list(exchange, Operations.LIST_ALL_QUEUES))
                                .withQuery("after", "limit"),
                        Route.of(
                                        "PATCH /v1/cluster/queues/{queue}",
                                        exchange -> QueueRoutes.update(exchange, Operations.UPDATE_ANY_QUEUE))
                                .withFields("max_attempts", "lease", "backoff", "paused", "retention", "on_dead"),
                        Route.of("GET /v1/cluster/queues/{queue}/dead", InspectionRoutes::deadJobs)
                                .withQuery("after", "limit"),
                        Route.of(
                                "DELETE /v1/cluster/queues/{queue}/dead",
                                exchange -> QueueRoutes.changeAll(exchange, Operations.PURGE_DEAD_JOBS, 1, 0)),
                        Route.of(
                                "POST /v1/cluster/queues/{queue}/dead/retry",
                                exchange -> QueueRoutes.changeAll(exchange, Operations.RETRY_DEAD_JOBS, 1, 0)),
                        Route.of(
                                "DELETE /v1/cluster/queues/{queue}/dead/{n}",
                                exchange -> QueueRoutes.changeOne(exchange, Operations.PURGE_DEAD_JOBS)),
                        Route.of(
                                "POST /v1/cluster/queues/{queue}/dead/{n}/retry",
                                exchange -> QueueRoutes.changeOne(exchange, Operations.RETRY_DEAD_JOBS)),
                        Route.of("GET /v1/cluster/messages/{conversation}/{n}", InspectionRoutes::trace)
                                .withQuery("after", "limit", "cancellations"),
                        Route.of("GET /v1/cluster/peers", InspectionRoutes::peers)
                                .withQuery("prefix", "after", "limit", "only"),
                        Route.of(
                                        "GET /v1/cluster/peers/{peer}/pending",
                                        exchange -> MessageRoutes.pending(
                                                exchange, Operations.LIST_PEER_PENDING, exchange.path("peer")))
                                .withQuery("limit"),
                        Route.of("GET /v1/cluster/peers/{peer}/tokens", InspectionRoutes::tokens),
                        Route.of("DELETE /v1/cluster/peers/{peer}/tokens/{id}", InspectionRoutes::revokeToken))
                .map(route -> route.withAccess(Route.Access.OPERATOR))
                .toList();
    }

    private static CompletableFuture<Reply> deadJobs(Exchange exchange) {
        return exchange.call(Operations.LIST_DEAD_JOBS, QueueRoutes.deadLetterPage(exchange))
                .thenApply(page -> Reply.ok(Json.object(
                        "dead", Json.array(page.getJobsList(), InspectionRoutes::deadJob), "more", page.getMore())));
    }

    private static JsonObject deadJob(DeadJob job) {
        return Json.object(
                "id", MessageJson.id(job.getQueue(), job.getSequence()),
                "sequence", job.getSequence(),
                "from", job.getSender(),
                "sent_at", Json.time(job.getSentAtMs()),
                "order_key", Json.ifNotEmpty(job.getOrderKey()),
                "worker", job.getWorker(),
                "reason", job.getFailure().getReason(),
                "attempts", job.getFailure().getAttempts(),
                "failed_at", Json.time(job.getFailedAtMs()),
                "content_type", MessageJson.contentType(job.getContentType()),
                "bytes", job.getBodyBytes());
    }

    private static CompletableFuture<Reply> trace(Exchange exchange) {
        return MessageRoutes.status(
                exchange,
                Operations.TRACE_MESSAGE,
                GetStatusRequest.newBuilder().setConversation(exchange.path("conversation")));
    }

    private static CompletableFuture<Reply> peers(Exchange exchange) {
        String only = exchange.query().oneOf("only", "online", "backlog").orElse("");
        ListPeersRequest request = ListPeersRequest.newBuilder()
                .setPrefix(exchange.query().text("prefix").orElse(""))
                .setAfterPeer(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .setOnlineOnly(only.equals("online"))
                .setBacklogOnly(only.equals("backlog"))
                .build();
        return exchange.call(Operations.LIST_PEERS, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "peers",
                        Json.array(page.getPeersList(), InspectionRoutes::peer),
                        "next",
                        Json.orNull(page.getNextAfterPeer()))));
    }

    private static JsonObject peer(PeerSummary peer) {
        return Json.object(
                "name",
                peer.getPeer(),
                "registered_at",
                Json.time(peer.getRegisteredAtMs()),
                "credential",
                Json.lowerCase(peer.getCredential()).replace("peer_credential_", ""),
                "issuer",
                Json.orNull(peer.getIssuer()),
                "locked",
                peer.getLocked(),
                "suspended",
                peer.getSuspended(),
                "online",
                peer.getPresence().getState() == PresenceState.PRESENCE_ONLINE,
                "last_seen",
                Json.time(peer.getPresence().getLastSeenMs()),
                "backlog",
                peer.getBacklog(),
                "backlog_capped",
                peer.getBacklogCapped());
    }

    private static CompletableFuture<Reply> tokens(Exchange exchange) {
        ListPeerTokensRequest request = ListPeerTokensRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .build();
        return exchange.call(Operations.LIST_PEER_TOKENS, request).thenApply(AccountRoutes::tokens);
    }

    private static CompletableFuture<Reply> revokeToken(Exchange exchange) {
        RevokePeerTokenRequest request = RevokePeerTokenRequest.newBuilder()
                .setPeer(exchange.path("peer"))
                .setId(exchange.path("id"))
                .build();
        return exchange.call(Operations.REVOKE_PEER_TOKEN, request).thenApply(revoked -> Reply.NO_CONTENT);
    }
}
