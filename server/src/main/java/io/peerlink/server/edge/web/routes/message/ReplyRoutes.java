package io.peerlink.server.edge.web.routes.message;

import com.google.gson.JsonObject;
import io.peerlink.protocol.v1.AcceptedSends;
import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AcknowledgeResponse;
import io.peerlink.protocol.v1.AwaitReplyRequest;
import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.server.edge.api.OpenRequests;
import io.peerlink.server.edge.api.Operations;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.http.Problem;
import io.peerlink.server.edge.web.http.Reply;
import io.peerlink.server.edge.web.http.Route;
import io.peerlink.server.edge.web.routes.common.CredentialChecks;
import io.peerlink.server.edge.web.routes.common.Deadline;
import io.peerlink.server.edge.web.routes.common.Json;
import io.peerlink.server.edge.web.routes.common.MessageJson;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The routes for request and reply. */
public final class ReplyRoutes {
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);
    private static final Duration DRAINING_POLL = Duration.ofMillis(250);

    private ReplyRoutes() {}

    public static List<Route> all() {
        return List.of(
                Route.of("POST /v1/conversations/{name}/requests", ReplyRoutes::request)
                        .withQuery("timeout", "ack", "order_key")
                        .withRawBody(),
                Route.of("GET /v1/conversations/{name}/messages/{n}/reply", ReplyRoutes::poll)
                        .withQuery("wait"),
                Route.of(
                                "POST /v1/replies/ack",
                                exchange -> acknowledge(
                                                exchange, exchange.fields().text("cursor"))
                                        .thenApply(done -> Reply.NO_CONTENT))
                        .withFields("cursor"));
    }

    private static CompletableFuture<Reply> request(Exchange exchange) {
        Duration timeout = MessageRoutes.requestedWait(exchange.query(), "timeout", MessageRoutes.TIMEOUT_DEFAULT);
        if (timeout.compareTo(TIMEOUT_MIN) < 0) {
            throw Problem.badRequest("timeout must be at least 1s", "choose a timeout from 1s to 60s");
        }
        boolean acknowledge = exchange.query().flag("ack");
        SubmitRequest.Builder request = SendRequest.of(exchange, true).toBuilder();
        request.getRequestBuilder()
                .getSendBuilder()
                .setTtlMs(timeout.toMillis())
                .setNoReceipts(true);
        // A caller that cannot read the reply must be refused before its request is sent.
        return CredentialChecks.requireReceiver(exchange)
                .thenCompose(self -> MessageRoutes.send(exchange, request.build()))
                .thenApply(SubmitResponse::getSent)
                .thenCompose(sent -> {
                    String id = MessageJson.id(sent.getConversation(), sent.getFirstMessageSequence());
                    return awaitThroughDrain(exchange, sent, Deadline.after(MessageRoutes.shortened(timeout)))
                            .exceptionally(failure -> {
                                throw interrupted(id, failure);
                            })
                            .thenCompose(response -> respond(exchange, id, response, acknowledge));
                });
    }

    /**
     * Waits for the reply to a request that this exchange sent. Its caller cannot simply repeat it on another router. While this router
     * drains, which ends long polls, the wait therefore continues with short ones.
     */
    private static CompletableFuture<AwaitReplyResponse> awaitThroughDrain(
            Exchange exchange, AcceptedSends sent, Deadline deadline) {
        OpenRequests requests = exchange.requests();
        boolean draining = requests.isLeaving();
        CompletableFuture<AwaitReplyResponse> attempt = await(
                exchange,
                sent.getConversation(),
                sent.getFirstMessageSequence(),
                draining ? Deadline.after(Duration.ZERO) : deadline);
        return attempt.handle((response, failure) -> failure == null
                        ? draining && !isFinal(response)
                        : requests.isLeaving()
                                && !requests.isRefusing()
                                && Problem.of(failure).error().getRetryable())
                .thenCompose(again -> again && !deadline.hasPassed()
                        ? exchange.connection()
                                .delay(DRAINING_POLL)
                                .thenCompose(elapsed -> awaitThroughDrain(exchange, sent, deadline))
                        : attempt);
    }

    private static boolean isFinal(AwaitReplyResponse response) {
        return response.hasReply()
                || response.getState() == ReceiptKind.FAILED
                || response.getState() == ReceiptKind.EXPIRED;
    }

    private static CompletableFuture<Reply> respond(
            Exchange exchange, String id, AwaitReplyResponse response, boolean acknowledge) {
        JsonObject body = Json.merge(Json.object("id", id), toJson(response));
        if (!response.hasReply()) {
            throw unanswered(response).with(body);
        }
        CompletableFuture<Boolean> acknowledged = acknowledge
                ? acknowledge(exchange, response.getCursor()).handle((done, failure) -> failure == null)
                : CompletableFuture.completedFuture(false);
        return acknowledged.thenApply(done -> Reply.ok(Json.merge(body, Json.object("acknowledged", done))));
    }

    private static Problem unanswered(AwaitReplyResponse response) {
        return response.getState() == ReceiptKind.FAILED
                ? Problem.ofAdapter(
                        424, "REQUEST_FAILED", "the recipient gave up on the request", "see the field reason")
                : Problem.ofAdapter(
                        504,
                        "NO_REPLY",
                        "no reply arrived in time; the request is " + state(response),
                        "GET the message's /reply to wait longer");
    }

    /**
     * Builds the error for a failed wait. The request was sent, so a status that invites a repeat would be wrong. A suspended caller
     * cannot repeat anything, and gets the cause.
     */
    private static Problem interrupted(String id, Throwable failure) {
        if (Problem.of(failure).error().getCode() == ErrorCode.SUSPENDED) {
            return new Problem(
                            403,
                            ErrorCode.SUSPENDED,
                            "the message was sent, but you were suspended during the wait",
                            "do not send it again; the field id names it")
                    .with(Json.object("id", id));
        }
        return new Problem(
                        504,
                        ErrorCode.OUTCOME_UNKNOWN,
                        "the request was sent, but the wait for its reply failed: "
                                + Problem.of(failure).getMessage(),
                        "GET the message's /reply, or repeat the request with the same Idempotency-Key")
                .with(Json.object("id", id));
    }

    private static CompletableFuture<Reply> poll(Exchange exchange) {
        Duration wait = MessageRoutes.waitTime(exchange.query(), "wait", Duration.ZERO);
        return await(exchange, exchange.path("name"), MessageRoutes.sequence(exchange), Deadline.after(wait))
                .thenApply(response -> Reply.ok(toJson(response)));
    }

    private static CompletableFuture<AwaitReplyResponse> await(
            Exchange exchange, String conversation, long sequence, Deadline deadline) {
        AwaitReplyRequest.Builder request =
                AwaitReplyRequest.newBuilder().setConversation(conversation).setSequence(sequence);
        return exchange.callIdempotent(
                Operations.AWAIT_REPLY,
                () -> request.setWaitMs(deadline.remainingMs()).build());
    }

    private static CompletableFuture<AcknowledgeResponse> acknowledge(Exchange exchange, String cursor) {
        AcknowledgeRequest request =
                AcknowledgeRequest.newBuilder().setCursor(cursor).build();
        return exchange.callIdempotent(Operations.ACKNOWLEDGE_REPLY, () -> request);
    }

    private static JsonObject toJson(AwaitReplyResponse response) {
        return Json.merge(
                Json.object(
                        "state",
                        state(response),
                        "cancelled",
                        Json.ifTrue(response.getCancelled()),
                        "peer",
                        Json.ifNotEmpty(response.getPeer())),
                response.hasFailure() ? MessageJson.failure(response.getFailure()) : Json.object(),
                response.hasReply()
                        ? Json.object("reply", MessageJson.single(response.getReply()), "cursor", response.getCursor())
                        : Json.object());
    }

    private static String state(AwaitReplyResponse response) {
        if (response.getCancelled()) {
            return "CANCELLED";
        }
        return response.getStateValue() == 0 ? "SENT" : response.getState().name();
    }
}
