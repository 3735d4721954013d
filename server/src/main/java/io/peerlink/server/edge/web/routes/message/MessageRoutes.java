package io.peerlink.server.edge.web.routes.message;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.GetStatusRequest;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.RecipientState;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.server.edge.api.Operation;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Parameters;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import io.peerlink.statemachine.Conversations;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes for sending, status and read marks. */
public final class MessageRoutes {
    static final Duration TIMEOUT_DEFAULT = Duration.ofSeconds(30);
    /** The longest wait that a request may ask for. The core has the same limit for long polls. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    /** Every wait is capped at this, because nginx and many load balancers time out after 60 s. */
    private static final Duration WAIT_END = Duration.ofSeconds(55);

    private MessageRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("POST /v1/conversations/{name}/messages", MessageRoutes::send)
                        .withQuery(
                                "ttl",
                                "in_reply_to",
                                "receipts",
                                "wait",
                                "timeout",
                                "delay",
                                "at",
                                "order_key",
                                "thread",
                                "mentions")
                        .withRawBody(),
                Route.of("GET /v1/conversations/{name}/messages/{n}/status", MessageRoutes::status)
                        .withQuery("after", "limit", "cancellations"),
                Route.of("POST /v1/conversations/{name}/read", MessageRoutes::markRead)
                        .withFields("up_to", "thread", "threads"),
                Route.of("GET /v1/pending", MessageRoutes::pending).withQuery("peer", "limit"));
    }

    /** Executes a request that has no result. */
    public static CompletableFuture<Reply> submit(Exchange exchange, Request.Builder request) {
        return exchange.call(
                        Operations.SUBMIT,
                        SubmitRequest.newBuilder().setRequest(request).build())
                .thenApply(done -> Reply.NO_CONTENT);
    }

    public static Duration waitTime(Parameters query, String name, Duration otherwise) {
        return shortened(requestedWait(query, name, otherwise));
    }

    static Duration shortened(Duration wait) {
        return wait.compareTo(WAIT_END) > 0 ? WAIT_END : wait;
    }

    static Duration requestedWait(Parameters query, String name, Duration otherwise) {
        Duration time = query.duration(name).orElse(otherwise);
        if (time.compareTo(WAIT_MAX) > 0) {
            throw Problem.badRequest(name + " must be at most 60s", "repeat the request to wait longer");
        }
        return time;
    }

    /** Returns the path parameter {@code n}. */
    public static long sequence(Exchange exchange) {
        return Parameters.parseNumber("the message number", exchange.path("n"));
    }

    /** Submits a send. After an unknown outcome, it is retried only if it has an idempotency key. */
    static CompletableFuture<SubmitResponse> send(Exchange exchange, SubmitRequest request) {
        return request.getIdempotencyKey().isEmpty()
                ? exchange.call(Operations.SUBMIT, request)
                : exchange.callIdempotent(Operations.SUBMIT, () -> request);
    }

    private static CompletableFuture<Reply> send(Exchange exchange) {

        Optional<RecipientState> wanted = exchange.query()
                .oneOf("wait", "sent", "delivered", "read")
                .map(state -> RecipientState.valueOf("STATE_" + state.toUpperCase(Locale.ROOT)))
                .filter(state -> state != RecipientState.STATE_SENT);
        SubmitRequest request = SendRequest.of(exchange, wanted.isPresent());
        Duration timeout = waitTime(exchange.query(), "timeout", TIMEOUT_DEFAULT);
        if (request.getRequest().getSend().hasSchedule()) {
            if (wanted.isPresent()) {
                throw Problem.badRequest(
                        "a scheduled message cannot be awaited",
                        "omit wait, and read the result from the inbox or the schedule");
            }
            return send(exchange, request)
                    .thenApply(response -> ScheduleRoutes.accepted(exchange, response.getScheduled()));
        }
        return send(exchange, request).thenApply(SubmitResponse::getSent).thenCompose(sent -> {
            JsonObject body = Json.object(
                    "id", MessageJson.id(sent.getConversation(), sent.getFirstMessageSequence()),
                    "to",
                            Conversations.otherSide(sent.getConversation(), exchange.peer())
                                    .orElse(sent.getConversation()),
                    "recipients", sent.getRecipients());
            if (wanted.isEmpty()) {
                return CompletableFuture.completedFuture(Reply.created(body));
            }
            return StateWait.await(exchange, sent, wanted.get(), timeout)
                    .thenApply(state -> Reply.created(Json.merge(body, state)));
        });
    }

    private static CompletableFuture<Reply> status(Exchange exchange) {
        return status(
                exchange,
                Operations.GET_STATUS,
                GetStatusRequest.newBuilder()
                        .setConversation(exchange.path("name"))
                        .setByName(true));
    }

    /** @param conversation a request that names only the conversation */
    public static CompletableFuture<Reply> status(
            Exchange exchange,
            Operation<GetStatusRequest, GetStatusResponse> operation,
            GetStatusRequest.Builder conversation) {
        long sequence = sequence(exchange);
        GetStatusRequest request = conversation
                .setSequence(sequence)
                .setReportFailures(true)
                .setAfterPeer(exchange.query().text("after").orElse(""))
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(operation, request).thenApply(status -> Reply.ok(MessageJson.status(status, sequence)));
    }

    private static CompletableFuture<Reply> markRead(Exchange exchange) {
        MarkRead.Builder mark = MarkRead.newBuilder()
                .setConversation(exchange.path("name"))
                .setUpToSequence(exchange.fields().number("up_to").orElse(0L))
                .setThread(exchange.fields().number("thread").orElse(0L))
                .setKeepThreads(exchange.fields()
                        .optionalText("threads")
                        .map(text -> Parameters.parseChoice("threads", text, List.of("keep")))
                        .isPresent());
        return submit(exchange, Request.newBuilder().setMarkRead(mark));
    }

    private static CompletableFuture<Reply> pending(Exchange exchange) {
        return pending(
                exchange, Operations.LIST_PENDING, exchange.query().text("peer").orElse(""));
    }

    public static CompletableFuture<Reply> pending(
            Exchange exchange, Operation<ListPendingRequest, ListPendingResponse> operation, String peer) {
        ListPendingRequest request = ListPendingRequest.newBuilder()
                .setPeer(peer)
                .setPageSize(exchange.query().pageSize())
                .build();
        return exchange.call(operation, request)
                .thenApply(page -> Reply.ok(Json.object(
                        "messages",
                                Json.array(
                                        page.getOldestList(),
                                        message -> Json.object(
                                                "id", MessageJson.id(message.getConversation(), message.getSequence()),
                                                "sender", message.getSender())),
                        "waiting", page.getCount(),
                        "more", page.getMore())));
    }
}
