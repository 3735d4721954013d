package io.peerlink.server.edge.web.routes.queue;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.JobState;
import io.peerlink.protocol.v1.ListJobsRequest;
import io.peerlink.protocol.v1.ListJobsResponse;
import io.peerlink.protocol.v1.ListedJob;
import io.peerlink.protocol.v1.PurgeJobsRequest;
import io.peerlink.protocol.v1.PurgeJobsResponse;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.server.edge.web.routes.message.ScheduleRoutes;
import io.peerlink.server.edge.web.routes.message.WithdrawRoutes;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes that list and purge a queue's unfinished jobs, for its members and for operators. */
public final class JobRoutes {
    private JobRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("GET /v1/queues/{queue}/jobs", exchange -> list(exchange, Operations.LIST_JOBS))
                        .withQuery("state", "after", "limit"),
                Route.of(
                                "GET /v1/queues/{queue}/scheduled",
                                exchange -> ScheduleRoutes.list(
                                        exchange, Operations.LIST_SCHEDULED_JOBS, exchange.path("queue")))
                        .withQuery("after", "limit"),
                Route.of(
                                "GET /v1/cluster/queues/{queue}/scheduled",
                                exchange -> ScheduleRoutes.list(
                                        exchange, Operations.LIST_ANY_SCHEDULED_JOBS, exchange.path("queue")))
                        .withQuery("after", "limit")
                        .withAccess(Route.Access.OPERATOR),
                Route.of("DELETE /v1/queues/{queue}/jobs", exchange -> purge(exchange, Operations.PURGE_JOBS)),
                Route.of("GET /v1/cluster/queues/{queue}/jobs", exchange -> list(exchange, Operations.LIST_ANY_JOBS))
                        .withQuery("state", "after", "limit")
                        .withAccess(Route.Access.OPERATOR),
                Route.of(
                                "DELETE /v1/cluster/queues/{queue}/jobs",
                                exchange -> purge(exchange, Operations.PURGE_ANY_JOBS))
                        .withAccess(Route.Access.OPERATOR),
                Route.of(
                                "POST /v1/cluster/queues/{queue}/jobs/{n}/cancel",
                                exchange -> WithdrawRoutes.withdraw(
                                        exchange, Operations.CANCEL_ANY_JOB, exchange.path("queue")))
                        .withAccess(Route.Access.OPERATOR));
    }

    private static CompletableFuture<Reply> list(
            Exchange exchange, Operation<ListJobsRequest, ListJobsResponse> operation) {
        if (exchange.query().text("state").filter("scheduled"::equalsIgnoreCase).isPresent()) {
            throw Problem.badRequest(
                    "scheduled jobs have no ids yet, so they have their own list", "GET the queue's /scheduled");
        }
        JobState state = switch (exchange.query()
                .oneOf("state", "ready", "leased", "delayed", "waiting", "blocked")
                .orElse("ready")) {
            case "ready" -> JobState.JOB_READY;
            case "blocked" -> JobState.JOB_BLOCKED;
            case "leased" -> JobState.JOB_LEASED;
            default -> JobState.JOB_DELAYED;
        };
        ListJobsRequest request = ListJobsRequest.newBuilder()
                .setQueue(exchange.path("queue"))
                .setState(state)
                .setAfterSequence(exchange.query().number("after").orElse(0L))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(operation, request)
                .thenApply(page -> Reply.ok(Json.page(
                        "jobs",
                        Json.array(page.getJobsList(), JobRoutes::job),
                        page.getNextAfterSequence() == 0 ? "" : Long.toString(page.getNextAfterSequence()))));
    }

    private static JsonObject job(ListedJob job) {
        JsonObject message = MessageJson.single(
                job.getMessage().toBuilder().addBodies(ByteString.EMPTY).build());
        if (job.getMessage().getBodiesCount() == 0) {
            List.of("text", "body_base64").forEach(message::remove);
        }
        return Json.merge(
                message,
                Json.object("bytes", job.getBodyBytes()),
                MessageJson.job(job.getMessage().getConversation(), job.getStatus()));
    }

    private static CompletableFuture<Reply> purge(
            Exchange exchange, Operation<PurgeJobsRequest, PurgeJobsResponse> operation) {
        return exchange.call(
                        operation,
                        PurgeJobsRequest.newBuilder()
                                .setQueue(exchange.path("queue"))
                                .build())
                .thenApply(purged -> Reply.ok(Json.object("count", purged.getCount())));
    }
}
