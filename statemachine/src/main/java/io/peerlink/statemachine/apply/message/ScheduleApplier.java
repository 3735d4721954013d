package io.peerlink.statemachine.apply.message;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.CancelSchedule;
import io.peerlink.log.v1.Schedule;
import io.peerlink.log.v1.SendMessage;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.PeerRecord;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.apply.shared.ScheduleEndings;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.Schedules;
import io.peerlink.statemachine.state.Tokens;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Accepts, cancels and releases scheduled messages. */
public final class ScheduleApplier {
    /** Far above the edge's limit, and low enough that no sum overflows. */
    private static final long DELAY_MS_MAX = 1L << 40;
    /** The rows that a release reads and writes, apart from those of its recipients. */
    private static final int ROWS_PER_RELEASE = 5;

    private final EntryState state;
    private final SendMessageApplier sends;

    public ScheduleApplier(EntryState state, SendMessageApplier sends) {
        this.state = state;
        this.sends = sends;
    }

    /** @param token the hash of the caller's API token; empty for another credential */
    public RequestResult add(String sender, ByteString token, SendMessage request, ByteString body) {
        NameKind kind = state.nameKind(request.getTo());
        Schedule schedule = request.getSchedule();
        String conversation = kind == NameKind.PEER ? Conversations.direct(sender, request.getTo()) : request.getTo();
        Rejection refusal = sends.refusal(sender, request, kind);
        if (refusal == null) {
            refusal = sends.labelRefusal(sender, conversation, request);
        }
        if (refusal == null) {
            refusal = quotaRefusal(sender, schedule);
        }
        if (refusal != null) {
            return new RequestResult.Refused(refusal);
        }
        long delayMs = Math.max(schedule.getDelayMs(), Math.max(0, schedule.getAtMs()) - state.clockMs());
        long dueAtMs = state.clockMs() + Math.clamp(delayMs, 0, DELAY_MS_MAX);
        boolean tracked = state.entry().reached(Formats.VERSION_0_4);
        long id = state.schedules()
                .add(
                        sender,
                        conversation,
                        dueAtMs,
                        request.toBuilder()
                                .clearSchedule()
                                .clearBodies()
                                .addBodies(body)
                                .build(),
                        tracked ? Tokens.id(token) : 0,
                        state.tokens().ancestors(sender, token));
        if (tracked && kind == NameKind.QUEUE) {
            state.schedules().listInQueue(sender, id);
        }
        GroupRecord group = kind == NameKind.GROUP ? state.groups().find(conversation) : null;
        return new RequestResult.Scheduled(
                conversation, id, dueAtMs, group == null ? 1 : recipients(group, conversation, sender));
    }

    private int recipients(GroupRecord group, String name, String sender) {
        return group.getChannel() ? 0 : group.getMemberCount() - (state.groups().member(name, sender) == null ? 0 : 1);
    }

    private @Nullable Rejection quotaRefusal(String sender, Schedule limits) {
        PeerRecord peer = Objects.requireNonNull(state.peers().find(sender));
        if (InboxAdmission.reaches(peer.getSchedules(), limits.getCountMax())) {
            return Rejection.TOO_MANY_SCHEDULES;
        }
        return InboxAdmission.reaches(peer.getScheduleBytes(), limits.getBytesMax())
                ? Rejection.SCHEDULE_BYTES_FULL
                : null;
    }

    public Outcome cancel(CancelSchedule command) {
        Rejection refusal = Callers.refusal(state, command.getCaller());
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        String sender = command.getCaller().getPeer();
        long id = command.getSchedule();
        ScheduleRecord schedule = Schedules.find(state.transaction(), sender, id);
        if (schedule == null
                || !(command.getConversation().isEmpty()
                        || command.getConversation().equals(schedule.getConversation()))) {
            return new Outcome.Refused(Rejection.UNKNOWN_SCHEDULE);
        }
        if (schedule.getState() == ScheduleState.SCHEDULE_PENDING) {
            schedule = state.schedules()
                    .end(sender, id, schedule, schedule.toBuilder().setState(ScheduleState.SCHEDULE_CANCELLED));
        }
        return new Outcome.ScheduleEnded(Schedules.view(sender, id, schedule));
    }

    /** Returns false once this entry has reached its fan-out limit, which would fail a release to a group. A later tick continues. */
    public boolean mayRelease() {
        return sends.hasRoom();
    }

    /** Sends the message of a schedule that is due, under the permissions and limits that hold now. */
    public void release(DueTask due, RowBudget budget) {
        String sender = due.name();
        ScheduleRecord schedule = Objects.requireNonNull(Schedules.find(state.transaction(), sender, due.number()));
        budget.chargeFor(schedule);
        budget.charge(ROWS_PER_RELEASE);
        if (state.peers().findActive(sender) == null) {
            state.schedules().delete(sender, due.number());
            return;
        }
        RequestResult result = send(sender, due.number(), schedule);
        if (result instanceof RequestResult.Sent sent) {
            ScheduleEndings.sent(state, sender, due.number(), schedule, sent.firstMessageSequence());
            budget.charge(sent.recipients() + 2L * sent.labels().mentions().size());
        } else {
            ScheduleEndings.unsent(state, sender, due.number(), schedule, ((RequestResult.Refused) result).rejection());
        }
    }

    private RequestResult send(String sender, long id, ScheduleRecord schedule) {
        if (new ScheduleRevocation(state).covers(sender, id, schedule)) {
            return new RequestResult.Refused(Rejection.SCHEDULE_REVOKED);
        }
        if (state.entry().reached(Formats.VERSION_0_4) && state.schedules().isNameFreed(schedule)) {
            return new RequestResult.Refused(Rejection.UNKNOWN_NAME);
        }
        SendMessage message = Schedules.message(schedule);
        long ttlMs = schedule.getDueAtMs() + OpenConversation.ttlMs(message) - state.clockMs();
        return ttlMs <= 0
                ? new RequestResult.Refused(Rejection.SCHEDULE_EXPIRED)
                : sends.apply(sender, message.toBuilder().setTtlMs(ttlMs).build(), message.getBodiesList());
    }
}
