package io.peerlink.server.edge.web.routes.queue;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.DeadLetter;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetQueueRequest;
import io.peerlink.protocol.v1.ListDeadLettersRequest;
import io.peerlink.protocol.v1.ListQueuesRequest;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.QueueInfo;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.JsonFields;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.server.edge.web.routes.group.GroupRoutes;
import io.peerlink.server.edge.web.routes.group.MembershipRoutes;
import io.peerlink.server.edge.web.routes.message.MessageRoutes;
import io.peerlink.server.edge.web.routes.message.SendRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The routes for work queues and their dead letters. */
public final class QueueRoutes {
    private QueueRoutes() {}

    public static List<Route> all() {
        List<Route> own = List.of(
                Route.of("GET /v1/queues", exchange -> list(exchange, Operations.LIST_QUEUES))
                        .withQuery("after", "limit"),
                Route.of("POST /v1/queues", QueueRoutes::create)
                        .withFields(
                                "name",
                                "private",
                                "max_attempts",
                                "lease",
                                "backoff",
                                "paused",
                                "retention",
                                "on_dead"),
                Route.of("PATCH /v1/queues/{queue}", exchange -> update(exchange, Operations.UPDATE_QUEUE))
                        .withFields("max_attempts", "lease", "backoff", "paused", "retention", "on_dead"),
                Route.of("GET /v1/queues/{queue}", QueueRoutes::get),
                Route.of("GET /v1/queues/{queue}/dead", QueueRoutes::deadLetters)
                        .withQuery("after", "limit"),
                Route.of(
                        "DELETE /v1/queues/{queue}/dead",
                        exchange -> changeAll(exchange, Operations.PURGE_DEAD_LETTERS, 1, 0)),
                Route.of(
                        "POST /v1/queues/{queue}/dead/retry",
                        exchange -> changeAll(exchange, Operations.RETRY_DEAD_LETTERS, 1, 0)),
                Route.of(
                        "DELETE /v1/queues/{queue}/dead/{n}",
                        exchange -> changeOne(exchange, Operations.PURGE_DEAD_LETTERS)),
                Route.of(
                        "POST /v1/queues/{queue}/dead/{n}/retry",
                        exchange -> changeOne(exchange, Operations.RETRY_DEAD_LETTERS)));
        return Stream.concat(own.stream(), MembershipRoutes.of("queue").stream())
                .toList();
    }

    private static CompletableFuture<Reply> create(Exchange exchange) {
        JsonFields fields = exchange.fields();
        SubmitRequest.Builder request = SubmitRequest.newBuilder();
        request.getRequestBuilder()
                .getCreateQueueBuilder()
                .setQueue(fields.text("name"))
                .setPrivate(fields.flag("private"))
                .setPaused(fields.flag("paused"))
                .getSettingsBuilder()
                .setBlockOnDead(blockOnDead(fields).orElse(false))
                .setRetentionMs(GroupRoutes.retentionMs(fields).orElse(0L))
                .setMaxAttempts(fields.count("max_attempts").orElse(0))
                .setLeaseMs(fields.duration("lease").map(SendRequest::ttlMs).orElse(0L))
                .setBackoffMs(fields.duration("backoff").map(SendRequest::ttlMs).orElse(0L));
        return exchange.call(Operations.SUBMIT, request.build())
                .thenApply(response ->
                        Reply.created(Json.object("queue", response.getDone().getSubject())));
    }

    public static CompletableFuture<Reply> update(
            Exchange exchange, Operation<UpdateQueueRequest, QueueInfo> operation) {
        JsonFields fields = exchange.fields();
        UpdateQueueRequest.Builder request = UpdateQueueRequest.newBuilder().setQueue(exchange.path("queue"));
        fields.count("max_attempts").ifPresent(request::setMaxAttempts);
        fields.duration("lease").map(Duration::toMillis).ifPresent(request::setLeaseMs);
        fields.duration("backoff").map(Duration::toMillis).ifPresent(request::setBackoffMs);
        fields.optionalFlag("paused").ifPresent(request::setPaused);
        blockOnDead(fields).ifPresent(request::setBlockOnDead);
        GroupRoutes.retentionMs(fields).ifPresent(request::setRetentionMs);
        return exchange.callIdempotent(operation, request::build).thenApply(info -> Reply.ok(queue(info)));
    }

    private static CompletableFuture<Reply> get(Exchange exchange) {
        GetQueueRequest request =
                GetQueueRequest.newBuilder().setQueue(exchange.path("queue")).build();
        return exchange.call(Operations.GET_QUEUE, request).thenApply(info -> Reply.ok(queue(info)));
    }

    public static CompletableFuture<Reply> list(
            Exchange exchange, Operation<ListQueuesRequest, ListQueuesResponse> operation) {
        ListQueuesRequest request = ListQueuesRequest.newBuilder()
                .setAfterQueue(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(operation, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "queues", Json.array(page.getQueuesList(), QueueRoutes::queue), "more", page.getMore())));
    }

    private static JsonObject queue(QueueInfo info) {
        return Json.object(
                "queue",
                info.getQueue(),
                "private",
                info.getPrivate(),
                "max_attempts",
                info.getSettings().getMaxAttempts(),
                "lease_ms",
                info.getSettings().getLeaseMs(),
                "backoff_ms",
                info.getSettings().getBackoffMs(),
                "on_dead",
                info.getSettings().getBlockOnDead() ? "block" : "continue",
                "retention_ms",
                info.getSettings().getRetentionMs(),
                "members",
                info.getMembers(),
                "workers",
                info.getWorkers(),
                "ready",
                info.getReady(),
                "blocked",
                info.getBlocked(),
                "delayed",
                info.getDelayed(),
                "scheduled",
                info.getScheduled(),
                "leased",
                info.getLeased(),
                "dead",
                info.getDead(),
                "sent_total",
                info.getSentTotal(),
                "confirmed_total",
                info.getConfirmedTotal(),
                "failed_total",
                info.getFailedTotal(),
                "expired_total",
                info.getExpiredTotal(),
                "cancelled_total",
                info.getCancelledTotal(),
                "paused",
                info.getPaused(),
                "oldest_ready_at",
                Json.time(info.getOldestReadyAtMs()));
    }

    public static ListDeadLettersRequest deadLetterPage(Exchange exchange) {
        return ListDeadLettersRequest.newBuilder()
                .setQueue(exchange.path("queue"))
                .setAfterSequence(exchange.query().number("after").orElse(0L))
                .setPageSize(exchange.query().pageSize())
                .build();
    }

    private static CompletableFuture<Reply> deadLetters(Exchange exchange) {
        return exchange.call(Operations.LIST_DEAD_LETTERS, deadLetterPage(exchange))
                .thenApply(page -> Reply.ok(Json.object(
                        "dead_letters", Json.array(page.getDeadLettersList(), QueueRoutes::deadLetter),
                        "more", page.getMore())));
    }

    private static JsonObject deadLetter(DeadLetter letter) {
        return Json.merge(
                MessageJson.single(letter.getMessage()),
                MessageJson.failure(letter.getFailure()),
                Json.object("worker", letter.getWorker(), "failed_at", Json.time(letter.getFailedAtMs())));
    }

    public static CompletableFuture<Reply> changeOne(
            Exchange exchange, Operation<DeadLetterSelection, DeadLetterChange> operation) {
        long sequence = MessageRoutes.sequence(exchange);
        return exchange.call(
                        operation,
                        from(exchange, sequence).setLastSequence(sequence).build())
                .thenApply(change -> {
                    if (change.getCount() == 0) {
                        throw new Problem(
                                404,
                                ErrorCode.UNKNOWN_MESSAGE,
                                "this job is not a dead letter",
                                "list the queue's dead letters");
                    }
                    return changed(change.getCount(), false);
                });
    }

    /**
     * Changes all dead letters with repeated calls, because the core changes a bounded number per call. A later failure must not hide the
     * earlier changes.
     */
    public static CompletableFuture<Reply> changeAll(
            Exchange exchange, Operation<DeadLetterSelection, DeadLetterChange> operation, long first, long done) {
        return exchange.call(operation, from(exchange, first).build()).thenCompose(change -> {
            long count = done + change.getCount();
            return change.getNextSequence() == 0
                    ? CompletableFuture.completedFuture(changed(count, false))
                    : changeAll(exchange, operation, change.getNextSequence(), count)
                            .exceptionally(failure -> changed(count, true));
        });
    }

    private static DeadLetterSelection.Builder from(Exchange exchange, long first) {
        return DeadLetterSelection.newBuilder().setQueue(exchange.path("queue")).setFirstSequence(first);
    }

    private static Reply changed(long count, boolean more) {
        return Reply.ok(Json.object("count", count, "more", more));
    }

    private static Optional<Boolean> blockOnDead(JsonFields fields) {
        return fields.optionalText("on_dead")
                .map(text -> Parameters.parseChoice("on_dead", text, List.of("continue", "block"))
                        .equals("block"));
    }
}
