package io.peerlink.server.edge.web.routes;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Failure;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.protocol.v1.JobAttempt;
import io.peerlink.protocol.v1.JobStatus;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Receipt;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.protocol.v1.RecipientState;
import io.peerlink.protocol.v1.RecipientStatus;
import io.peerlink.text.BodyCharset;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Renders messages, receipts and states as JSON. */
final class MessageJson {
    private static final String TEXT = "text/plain; charset=utf-8";

    private MessageJson() {}

    static String id(String conversation, long sequence) {
        return conversation + "/" + sequence;
    }

    static String contentType(String stored) {
        return stored.isEmpty() ? TEXT : stored;
    }

    /** Returns one object for each message of a run. */
    static List<JsonObject> messages(Messages run) {
        return IntStream.range(0, run.getBodiesCount())
                .mapToObj(index -> message(Optional.empty(), run, index))
                .toList();
    }

    /** Returns the only message of a run. */
    static JsonObject single(Messages run) {
        return message(Optional.empty(), run, 0);
    }

    static JsonObject failure(Failure failure) {
        return Json.object("reason", failure.getReason(), "attempts", failure.getAttempts());
    }

    private static JsonObject message(Optional<String> type, Messages run, int index) {
        ByteString body = run.getBodies(index);
        JsonObject headers = new JsonObject();
        run.getHeadersList().forEach(header -> headers.addProperty(header.getName(), header.getValue()));
        Optional<String> text = BodyCharset.decodeStrictly(run.getContentType(), body.toByteArray());
        boolean textIsBody =
                text.map(ByteString::copyFromUtf8).filter(body::equals).isPresent();
        return Json.object(
                "type",
                type,
                "id",
                id(run.getConversation(), run.getFirstSequence() + index),
                "sender",
                run.getSender(),
                "group",
                Json.ifNotEmpty(run.getGroup()),
                "sent_at",
                Json.time(run.getSentAtMs()),
                "expires_at",
                Json.time(run.getExpiresAtMs()),
                "headers",
                headers.isEmpty() ? Optional.empty() : Optional.of(headers),
                "in_reply_to",
                Json.ifNotEmpty(run.getInReplyTo()),
                "content_type",
                contentType(run.getContentType()),
                "text",
                text,
                "body_base64",
                textIsBody ? Optional.empty() : Optional.of(Json.base64(body)));
    }

    static JsonObject item(InboxItem item) {
        JsonObject object = switch (item.getKindCase()) {
            case MESSAGE -> message(Optional.of("received"), item.getMessage(), 0);
            case RECEIPT -> receipt(item.getReceipt());
            case GAP, KIND_NOT_SET ->
                Json.object(
                        "type",
                        "gap",
                        "count",
                        item.getGap().getLast() - item.getGap().getFirst() + 1);
        };
        object.addProperty("cursor", item.getCursor());
        return object;
    }

    private static JsonObject receipt(Receipt receipt) {
        String conversation = receipt.getConversation();
        boolean range = receipt.getFromSequence() < receipt.getUpToSequence();
        JsonObject item = Json.object(
                "type", Json.lowerCase(receipt.getKind()),
                "id", id(conversation, receipt.getUpToSequence()),
                "first_id", Json.ifNotEmpty(range ? id(conversation, receipt.getFromSequence()) : ""),
                "peer", receipt.getPeer(),
                "at", Json.time(receipt.getAtMs()),
                "job", receipt.getJob() ? Optional.of(true) : Optional.empty());
        return receipt.getKind() == ReceiptKind.FAILED ? Json.merge(item, failure(receipt.getFailure())) : item;
    }

    static JsonObject status(GetStatusResponse status, long sequence) {
        return Json.object(
                "id", id(status.getConversation(), sequence),
                "sender", status.getSender(),
                "sent_at", Json.time(status.getSentAtMs()),
                "expires_at", Json.time(status.getExpiresAtMs()),
                "log_term", status.getLogTerm(),
                "log_index", status.getLogIndex(),
                "job", status.hasJob() ? Optional.of(job(status.getJob())) : Optional.empty(),
                "recipients", Json.array(status.getRecipientsList(), MessageJson::recipient),
                "more", status.getMore());
    }

    private static JsonObject recipient(RecipientStatus recipient) {
        JsonObject status = Json.object(
                "peer", recipient.getPeer(),
                "state", state(recipient.getState()),
                "at", Json.time(recipient.getAtMs()),
                "delivered_at", Json.time(recipient.getDeliveredAtMs()));
        return recipient.getState() == RecipientState.STATE_FAILED
                ? Json.merge(status, failure(recipient.getFailure()))
                : status;
    }

    private static JsonObject job(JobStatus job) {
        return Json.object(
                "state",
                job.getState().name().replace("JOB_", ""),
                "attempts",
                job.getAttempts(),
                "earlier_attempts",
                job.getEarlierAttempts(),
                "until",
                Json.time(job.getUntilMs()),
                "history",
                Json.array(job.getHistoryList(), MessageJson::attempt));
    }

    private static JsonObject attempt(JobAttempt attempt) {
        return Json.object(
                "worker",
                attempt.getWorker(),
                "started_at",
                Json.time(attempt.getStartedAtMs()),
                "ended_at",
                Json.time(attempt.getEndedAtMs()),
                "retried_at",
                Json.time(attempt.getRetriedAtMs()),
                "result",
                attempt.getResult().name().replace("ATTEMPT_", ""),
                "reason",
                Json.ifNotEmpty(attempt.getReason()));
    }

    static String state(RecipientState state) {
        return state.name().replace("STATE_", "");
    }
}
