package io.peerlink.server.edge.web.routes.common;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.Failure;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.protocol.v1.JobAttempt;
import io.peerlink.protocol.v1.JobStatus;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Notice;
import io.peerlink.protocol.v1.Reaction;
import io.peerlink.protocol.v1.Receipt;
import io.peerlink.protocol.v1.ReceiptKind;
import io.peerlink.protocol.v1.RecipientState;
import io.peerlink.protocol.v1.RecipientStatus;
import io.peerlink.protocol.v1.StateCounts;
import io.peerlink.text.BodyCharset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Renders messages, receipts and states as JSON. The session protocol marks a cancellation with a flag, which becomes the state here. */
public final class MessageJson {
    private static final String TEXT = "text/plain; charset=utf-8";

    private MessageJson() {}

    public static String id(String conversation, long sequence) {
        return conversation + "/" + sequence;
    }

    public static String contentType(String stored) {
        return stored.isEmpty() ? TEXT : stored;
    }

    /** Returns one object for each message of a run. */
    public static List<JsonObject> messages(Messages run) {
        return IntStream.range(0, run.getBodiesCount())
                .mapToObj(index -> message(Optional.empty(), run, index))
                .toList();
    }

    /** Returns the only message of a run. */
    public static JsonObject single(Messages run) {
        return message(Optional.empty(), run, 0);
    }

    public static JsonObject failure(Failure failure) {
        return Json.object("reason", failure.getReason(), "attempts", failure.getAttempts());
    }

    private static JsonObject message(Optional<String> type, Messages run, int index) {
        ByteString body = run.getBodies(index);
        JsonObject headers = new JsonObject();
        run.getHeadersList().forEach(header -> headers.addProperty(header.getName(), header.getValue()));
        int omitted = run.getOmittedBytesCount() == 0 ? 0 : run.getOmittedBytes(index);
        Optional<String> text =
                omitted > 0 ? Optional.empty() : BodyCharset.decodeStrictly(run.getContentType(), body.toByteArray());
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
                "thread",
                Json.ifNotZero(run.getThread()),
                "mentions",
                run.getMentionsCount() == 0 ? Optional.empty() : Json.array(run.getMentionsList(), JsonPrimitive::new),
                "replies",
                Json.ifNotZero(run.getReplies()),
                "last_reply",
                Json.ifNotZero(run.getLastReply()),
                "order_key",
                Json.ifNotEmpty(run.getOrderKey()),
                "content_type",
                contentType(run.getContentType()),
                "text",
                text,
                "body_base64",
                textIsBody || omitted > 0 ? Optional.empty() : Optional.of(Json.base64(body)),
                "omitted_bytes",
                Json.ifNotZero(omitted),
                "retracted",
                Json.ifTrue(run.getRetracted()),
                "placeholder",
                Json.ifTrue(run.getPlaceholder()),
                "withheld",
                Json.ifTrue(run.getWithheld()),
                "imported",
                Json.ifTrue(run.getImported()),
                "version",
                Json.ifNotZero(run.getVersion()),
                "edited_at",
                run.getEditedAtMs() == 0 ? Optional.empty() : Json.time(run.getEditedAtMs()),
                "reactions",
                run.getReactionsCount() == 0
                        ? Optional.empty()
                        : Json.array(run.getReactionsList(), MessageJson::reaction),
                "states",
                run.hasStates() ? states(run.getStates()) : Optional.empty());
    }

    private static JsonObject reaction(Reaction reaction) {
        return Json.object("key", reaction.getKey(), "count", reaction.getCount(), "mine", reaction.getMine());
    }

    /** Omits the states without a recipient. */
    private static JsonObject states(StateCounts counts) {
        JsonObject states = new JsonObject();
        counts.getAllFields()
                .forEach(
                        (field, count) -> states.addProperty(field.getName().toUpperCase(Locale.ROOT), (Number) count));
        return states;
    }

    public static JsonObject item(InboxItem item) {
        JsonObject object = switch (item.getKindCase()) {
            case MESSAGE -> message(Optional.of("received"), item.getMessage(), 0);
            case RECEIPT -> receipt(item.getReceipt());
            case NOTICE -> notice(item.getNotice());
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

    private static JsonObject notice(Notice notice) {
        String conversation = notice.getConversation();
        JsonObject at = Json.object("at", Json.time(notice.getAtMs()));
        if (notice.hasRetraction()) {
            Notice.Retraction range = notice.getRetraction();
            String firstId =
                    range.getFromSequence() < range.getUpToSequence() ? id(conversation, range.getFromSequence()) : "";
            return Json.merge(
                    Json.object(
                            "type",
                            "retracted",
                            "id",
                            id(conversation, range.getUpToSequence()),
                            "first_id",
                            Json.ifNotEmpty(firstId),
                            "sender",
                            range.getSender()),
                    at);
        }
        Notice.Release release = notice.getRelease();
        return Json.merge(
                Json.object(
                        "type",
                        release.hasError() ? "schedule_failed" : "schedule_sent",
                        "schedule",
                        Long.toString(release.getSchedule()),
                        "conversation",
                        conversation),
                release.hasError()
                        ? error(release.getError())
                        : Json.object("id", id(conversation, release.getSequence())),
                at);
    }

    /** Renders why a schedule failed. */
    public static JsonObject error(Error error) {
        return Json.object("code", error.getCode().name(), "reason", error.getMessage());
    }

    private static JsonObject receipt(Receipt receipt) {
        String conversation = receipt.getConversation();
        boolean range = receipt.getFromSequence() < receipt.getUpToSequence();
        JsonObject item = Json.object(
                "type",
                receipt.getCancelled() ? "cancelled" : Json.lowerCase(receipt.getKind()),
                "id",
                id(conversation, receipt.getUpToSequence()),
                "first_id",
                Json.ifNotEmpty(range ? id(conversation, receipt.getFromSequence()) : ""),
                "peer",
                receipt.getPeer(),
                "at",
                Json.time(receipt.getAtMs()),
                "job",
                Json.ifTrue(receipt.getJob()),
                "cancelled",
                Json.ifTrue(receipt.getCancelled()));
        return receipt.getKind() == ReceiptKind.FAILED ? Json.merge(item, failure(receipt.getFailure())) : item;
    }

    public static JsonObject status(GetStatusResponse status, long sequence) {
        return Json.object(
                "id",
                id(status.getConversation(), sequence),
                "sender",
                status.getSender(),
                "sent_at",
                Json.time(status.getSentAtMs()),
                "expires_at",
                Json.time(status.getExpiresAtMs()),
                "log_term",
                status.getLogTerm(),
                "log_index",
                status.getLogIndex(),
                "job",
                status.hasJob() ? Optional.of(job(status.getConversation(), status.getJob())) : Optional.empty(),
                "recipients",
                Json.array(status.getRecipientsList(), MessageJson::recipient),
                "retracted",
                Json.ifTrue(status.getRetracted()),
                "more",
                status.getMore());
    }

    private static JsonObject recipient(RecipientStatus recipient) {
        JsonObject status = Json.object(
                "peer",
                recipient.getPeer(),
                "state",
                state(recipient),
                "cancelled",
                Json.ifTrue(recipient.getCancelled()),
                "at",
                Json.time(recipient.getAtMs()),
                "delivered_at",
                Json.time(recipient.getDeliveredAtMs()));
        return recipient.getState() == RecipientState.STATE_FAILED
                ? Json.merge(status, failure(recipient.getFailure()))
                : status;
    }

    public static JsonObject job(String queue, JobStatus job) {
        return Json.object(
                "state",
                job.getCancelled() ? "CANCELLED" : job.getState().name().replace("JOB_", ""),
                "cancelled",
                Json.ifTrue(job.getCancelled()),
                "cancel_requested",
                Json.ifTrue(job.getCancelRequested()),
                "order_key",
                Json.ifNotEmpty(job.getOrderKey()),
                "blocked_by",
                Json.ifNotEmpty(job.getBlockedBy() == 0 ? "" : id(queue, job.getBlockedBy())),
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
                "instance",
                Json.ifNotEmpty(attempt.getInstance()),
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

    public static String state(RecipientStatus recipient) {
        return recipient.getCancelled() ? "CANCELLED" : state(recipient.getState());
    }

    public static String state(RecipientState state) {
        return state.name().replace("STATE_", "");
    }
}
