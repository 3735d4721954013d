package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.PeerRequest.Idempotency;
import io.peerlink.state.v1.IdempotencyRecord;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduledSpan;
import io.peerlink.state.v1.SentSpan;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FinalStates;
import io.peerlink.statemachine.state.OutcomeSpans;
import io.peerlink.statemachine.state.Schedules;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.function.Supplier;

/**
 * Sends a message once per idempotency key.
 *
 * <p>The entry that accepts a send also stores its result under the key, and a repeat gets that result. A rejected send stores
 * nothing, so it can be retried with the same key.
 */
final class IdempotencyKeys {
    /** How long a key is kept. Part of the log format. */
    static final long RETENTION_MS = FinalStates.RETENTION_MS;

    private IdempotencyKeys() {}

    static RequestResult sendOnce(
            EntryState state, String sender, Idempotency idempotency, Supplier<RequestResult> send) {
        DueTask expiry = new DueTask(
                DueTask.Type.IDEMPOTENCY_KEY,
                state.clockMs(),
                sender,
                idempotency.getKeyHigh(),
                idempotency.getKeyLow(),
                idempotency.getTo());
        IdempotencyRecord first = state.transaction().get(Tables.IDEMPOTENCY_KEYS, key(expiry));
        if (first != null) {
            return first.getContent().equals(idempotency.getContent())
                    ? result(state, sender, first)
                    : new RequestResult.Refused(Rejection.IDEMPOTENCY_CONFLICT);
        }
        RequestResult result = send.get();
        IdempotencyRecord.Builder record = IdempotencyRecord.newBuilder().setContent(idempotency.getContent());
        switch (result) {
            case RequestResult.Sent sent -> {
                record.setSent(SentSpan.newBuilder()
                                .setConversation(sent.conversation())
                                .setFirstMessageSequence(sent.firstMessageSequence())
                                .setRecipients(sent.recipients()))
                        .setAtMs(sent.sentAtMs());
                if (state.entry().reached(Formats.VERSION_0_5)) {
                    state.messages().of(sent.conversation()).markKeyed(sent.firstMessageSequence());
                }
            }
            case RequestResult.Scheduled scheduled -> {
                record.setScheduled(OutcomeSpans.span(scheduled));
                if (state.entry().reached(Formats.VERSION_0_4)) {
                    state.schedules().keepUntil(sender, scheduled.schedule(), state.clockMs() + RETENTION_MS);
                }
            }
            default -> {
                return result;
            }
        }
        state.transaction().put(Tables.IDEMPOTENCY_KEYS, key(expiry), record.build());
        state.taskQueue().put(expiry);
        return result;
    }

    private static RequestResult result(EntryState state, String sender, IdempotencyRecord first) {
        SentSpan sent = first.getSent();
        return first.hasScheduled()
                ? withCurrentState(state, sender, first.getScheduled())
                : new RequestResult.Sent(
                        sent.getConversation(),
                        sent.getFirstMessageSequence(),
                        first.getAtMs(),
                        sent.getRecipients(),
                        true);
    }

    private static RequestResult withCurrentState(EntryState state, String sender, ScheduledSpan accepted) {
        if (!state.entry().reached(Formats.VERSION_0_4)) {
            return OutcomeSpans.result(accepted);
        }
        // A schedule from before format 15 can be deleted before its key expires.
        ScheduleRecord schedule = Schedules.find(state.transaction(), sender, accepted.getSchedule());
        return schedule == null
                ? new RequestResult.Refused(Rejection.UNKNOWN_SCHEDULE)
                : OutcomeSpans.result(accepted.toBuilder()
                        .setState(schedule.getState())
                        .setSequence(schedule.getSequence())
                        .setRejection(schedule.getRejection())
                        .build());
    }

    /** Deletes the idempotency key that the task names. */
    static void expire(Transaction transaction, DueTask expiry) {
        transaction.delete(Tables.IDEMPOTENCY_KEYS, key(expiry));
    }

    private static byte[] key(DueTask expiry) {
        return KeyCodec.append(KeyCodec.numbered(expiry.name(), expiry.peer(), expiry.number()), expiry.upTo());
    }
}
