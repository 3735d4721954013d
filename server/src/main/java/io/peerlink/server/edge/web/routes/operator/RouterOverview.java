package io.peerlink.server.edge.web.routes.operator;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.RouterAddress;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.routes.common.Json;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Collects the status and load of all members in parallel. It needs no leader. */
final class RouterOverview {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final GetRouterRequest REQUEST =
            GetRouterRequest.newBuilder().setWithLoad(true).build();

    private RouterOverview() {}

    static CompletableFuture<Reply> get(Exchange exchange) {
        return exchange.call(Operations.GET_ROUTER, REQUEST).thenCompose(self -> {
            List<CompletableFuture<JsonObject>> entries = self.getRoutersList().stream()
                    .sorted(Comparator.comparing(RouterAddress::getRouterId))
                    .map(member -> entry(exchange, self, member))
                    .toList();
            return CompletableFuture.allOf(entries.toArray(CompletableFuture<?>[]::new))
                    .thenApply(all -> Reply.ok(Json.object(
                            "cluster",
                            self.getClusterId(),
                            "router",
                            self.getRouterId(),
                            "leader",
                            Json.orNull(self.getLeaderId()),
                            "read_only",
                            self.getReadOnly(),
                            "routers",
                            Json.array(entries, CompletableFuture::join))));
        });
    }

    private static CompletableFuture<JsonObject> entry(
            Exchange exchange, GetRouterResponse self, RouterAddress member) {
        CompletableFuture<GetRouterResponse> status = member.getRouterId().equals(self.getRouterId())
                ? CompletableFuture.completedFuture(self)
                : exchange.callOnce(
                        Operations.GET_ROUTER,
                        REQUEST.toBuilder()
                                .setTargetRouterId(member.getRouterId())
                                .build(),
                        TIMEOUT);

        return status.thenApply(RouterOverview::reachable)
                .exceptionally(RouterOverview::unreachable)
                .thenApply(state -> Json.merge(addresses(member), state));
    }

    private static JsonObject reachable(GetRouterResponse router) {
        return Json.object(
                "reachable", true,
                "role", Json.lowerCase(router.getRole()),
                "term", router.getTerm(),
                "committed", router.getCommitIndex(),
                "applied", router.getAppliedIndex(),
                "checkpoint", router.getCheckpointIndex(),
                "sessions", router.getSessions(),
                "uptime_ms", router.getUptimeMs(),
                "disk_free_mb", router.getDiskFreeBytes() >> 20,
                "disk_total_mb", router.getDiskTotalBytes() >> 20,
                "version", router.getVersion(),
                "requests", router.getLoad().getRequests(),
                "deliveries", router.getLoad().getDeliveries(),
                "backlog", router.getLoad().getBacklog(),
                "commit_p99_us", router.getLoad().getCommitP99Us(),
                "memory_mb", router.getLoad().getResidentBytes() >> 20);
    }

    private static JsonObject unreachable(Throwable failure) {
        String error = failure.getCause() instanceof TimeoutException
                ? "no response within " + TIMEOUT.toSeconds() + " s"
                : ErrorMapper.error(failure).getMessage();
        return Json.object("reachable", false, "error", error);
    }

    static JsonObject addresses(RouterAddress member) {
        return Json.object(
                "router",
                member.getRouterId(),
                "client",
                member.getClientAddress(),
                "raft",
                member.getRaftAddress(),
                "listener",
                member.getListener());
    }
}
