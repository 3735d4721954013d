package io.peerlink.client.session;

import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PendingMessages;
import io.peerlink.client.Presence;
import io.peerlink.client.QueueInfo;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.Schedule;
import io.peerlink.client.WebhookStatus;
import io.peerlink.client.encryption.Opener;
import io.peerlink.client.inbox.Failures;
import io.peerlink.protocol.v1.AcceptedSchedule;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.JobAttempt;
import io.peerlink.protocol.v1.ListPendingResponse;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.QueueSettings;
import io.peerlink.protocol.v1.RecipientState;
import io.peerlink.protocol.v1.RecipientStatus;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.protocol.v1.WebhookInfo;
import io.peerlink.text.BodyCharset;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Converts responses to the values that the clients of peers and of operators return. */
public final class ViewMapper {
    private ViewMapper() {}

    public static QueueInfo queue(io.peerlink.protocol.v1.QueueInfo info) {
        QueueSettings settings = info.getSettings();
        return new QueueInfo(
                info.getQueue(),
                new QueueOptions(
                        settings.getMaxAttempts(),
                        Duration.ofMillis(settings.getLeaseMs()),
                        Duration.ofMillis(settings.getBackoffMs()),
                        info.getPrivate(),
                        settings.getBlockOnDead()),
                info.getMembers(),
                info.getWorkers(),
                info.getReady(),
                info.getDelayed(),
                info.getLeased(),
                info.getDead(),
                new QueueInfo.Totals(
                        info.getSentTotal(),
                        info.getConfirmedTotal(),
                        info.getFailedTotal(),
                        info.getExpiredTotal(),
                        info.getCancelledTotal()),
                time(info.getOldestReadyAtMs()),
                info.getPaused(),
                info.getScheduled(),
                info.getBlocked());
    }

    public static JobStatus job(String queue, io.peerlink.protocol.v1.JobStatus job) {
        JobStatus.State state = switch (job.getState()) {
            case JOB_READY, JOB_BLOCKED, JOB_STATE_UNSPECIFIED, UNRECOGNIZED -> JobStatus.State.READY;
            case JOB_DELAYED -> JobStatus.State.DELAYED;
            case JOB_LEASED -> JobStatus.State.LEASED;
            case JOB_CONFIRMED -> JobStatus.State.CONFIRMED;
            case JOB_DEAD -> JobStatus.State.DEAD;
            case JOB_FAILED -> JobStatus.State.FAILED;
            case JOB_EXPIRED -> job.getCancelled() ? JobStatus.State.CANCELLED : JobStatus.State.EXPIRED;
        };
        return new JobStatus(
                state,
                job.getAttempts(),
                job.getHistoryList().stream().map(ViewMapper::attempt).toList(),
                time(job.getUntilMs()),
                job.getCancelRequested(),
                job.getBlockedBy() == 0 ? Optional.empty() : Optional.of(new MessageId(queue, job.getBlockedBy())),
                Optional.of(job.getOrderKey()).filter(key -> !key.isEmpty()));
    }

    private static JobStatus.Attempt attempt(JobAttempt attempt) {
        JobStatus.Result result = switch (attempt.getResult()) {
            case ATTEMPT_IN_PROGRESS -> JobStatus.Result.IN_PROGRESS;
            case ATTEMPT_CONFIRMED -> JobStatus.Result.CONFIRMED;
            case ATTEMPT_RELEASED, UNRECOGNIZED -> JobStatus.Result.RELEASED;
            case ATTEMPT_REJECTED -> JobStatus.Result.REJECTED;
            case ATTEMPT_TIMED_OUT -> JobStatus.Result.TIMED_OUT;
        };
        return new JobStatus.Attempt(
                attempt.getWorker(),
                Instant.ofEpochMilli(attempt.getStartedAtMs()),
                time(attempt.getEndedAtMs()),
                result,
                attempt.getReason(),
                attempt.getInstance());
    }

    public static Presence presence(io.peerlink.protocol.v1.Presence presence) {
        Presence.State state = switch (presence.getState()) {
            case PRESENCE_ONLINE -> Presence.State.ONLINE;
            case PRESENCE_OFFLINE -> Presence.State.OFFLINE;
            case PRESENCE_UNKNOWN, UNRECOGNIZED -> Presence.State.UNKNOWN;
        };
        return new Presence(presence.getPeer(), state, time(presence.getLastSeenMs()));
    }

    public static WebhookStatus webhook(WebhookInfo info) {
        return new WebhookStatus(
                info.getUrl(),
                Optional.of(Duration.ofMillis(info.getAfterMs())).filter(after -> !after.isZero()),
                info.getPaused(),
                info.getBacklog(),
                info.getFailures(),
                Optional.of(info.getLastError()).filter(error -> !error.isEmpty()),
                time(info.getLastErrorAtMs()),
                time(info.getLastSuccessAtMs()),
                time(info.getNextAttemptAtMs()),
                info.getUntilRead(),
                info.getThreads());
    }

    public static Schedule schedule(AcceptedSchedule accepted) {
        // A send that repeats an idempotency key can name a schedule that has ended.
        Schedule.State state = accepted.getCancelled() ? Schedule.State.CANCELLED : Schedule.State.SCHEDULED;
        if (accepted.hasError()) {
            state = Schedule.State.FAILED;
        } else if (accepted.getSequence() > 0) {
            state = Schedule.State.SENT;
        }
        return new Schedule(
                accepted.getSchedule(),
                accepted.getConversation(),
                Instant.ofEpochMilli(accepted.getDueAtMs()),
                state,
                Optional.empty(),
                state == Schedule.State.SENT
                        ? Optional.of(new MessageId(accepted.getConversation(), accepted.getSequence()))
                        : Optional.empty(),
                state == Schedule.State.FAILED ? Optional.of(ErrorMapper.of(accepted.getError())) : Optional.empty(),
                Optional.empty());
    }

    public static Schedule schedule(ScheduledMessage scheduled) {
        Schedule.State state = switch (scheduled.getState()) {
            case SCHEDULE_PENDING, SCHEDULE_STATE_UNSPECIFIED, UNRECOGNIZED -> Schedule.State.SCHEDULED;
            case SCHEDULE_SENT -> Schedule.State.SENT;
            case SCHEDULE_FAILED -> Schedule.State.FAILED;
            case SCHEDULE_CANCELLED -> Schedule.State.CANCELLED;
        };
        return new Schedule(
                scheduled.getSchedule(),
                scheduled.getConversation(),
                Instant.ofEpochMilli(scheduled.getDueAtMs()),
                state,
                Optional.of(scheduled.getMessage())
                        .filter(message -> message.getBodiesCount() > 0)
                        .map(ViewMapper::content),
                state == Schedule.State.SENT
                        ? Optional.of(new MessageId(scheduled.getConversation(), scheduled.getSequence()))
                        : Optional.empty(),
                scheduled.hasError() ? Optional.of(ErrorMapper.of(scheduled.getError())) : Optional.empty(),
                Optional.of(scheduled.getOrderKey()).filter(key -> !key.isEmpty()));
    }

    private static Schedule.Content content(Messages message) {
        String type = message.getContentType().isEmpty() ? OutgoingMessage.TEXT : message.getContentType();
        byte[] body = message.getBodies(0).toByteArray();
        return new Schedule.Content(
                type,
                body.length,
                type.equals(Opener.SEALED) ? Optional.empty() : BodyCharset.decodeStrictly(type, body));
    }

    public static PendingMessages pending(ListPendingResponse answer) {
        List<PendingMessages.Entry> oldest = answer.getOldestList().stream()
                .map(entry -> new PendingMessages.Entry(
                        new MessageId(entry.getConversation(), entry.getSequence()), entry.getSender()))
                .toList();
        return new PendingMessages(answer.getCount(), answer.getMore(), oldest);
    }

    /** Converts a protocol time, in which 0 means none. */
    public static Optional<Instant> time(long epochMillis) {
        return epochMillis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(epochMillis));
    }

    public static MessageStatus status(
            MessageId id, GetStatusResponse page, List<MessageStatus.RecipientStatus> items) {
        return new MessageStatus(
                id,
                page.getSender(),
                new MessageStatus.LogPlace(page.getLogTerm(), page.getLogIndex()),
                Instant.ofEpochMilli(page.getSentAtMs()),
                Instant.ofEpochMilli(page.getExpiresAtMs()),
                items,
                page.hasJob() ? Optional.of(job(id.conversation(), page.getJob())) : Optional.empty(),
                page.getRetracted());
    }

    public static MessageStatus.RecipientStatus recipient(RecipientStatus recipient) {
        MessageStatus.State state = switch (recipient.getState()) {
            case STATE_SENT, RECIPIENT_STATE_UNSPECIFIED, UNRECOGNIZED -> MessageStatus.State.SENT;
            case STATE_DELIVERED -> MessageStatus.State.DELIVERED;
            case STATE_READ -> MessageStatus.State.READ;
            case STATE_LEFT -> MessageStatus.State.LEFT;
            case STATE_EXPIRED ->
                recipient.getCancelled() ? MessageStatus.State.CANCELLED : MessageStatus.State.EXPIRED;
            case STATE_FAILED -> MessageStatus.State.FAILED;
        };
        return new MessageStatus.RecipientStatus(
                recipient.getPeer(),
                state,
                Instant.ofEpochMilli(recipient.getAtMs()),
                time(recipient.getDeliveredAtMs()),
                recipient.getState() == RecipientState.STATE_FAILED
                        ? Optional.of(Failures.of(recipient.getFailure()))
                        : Optional.empty());
    }
}
