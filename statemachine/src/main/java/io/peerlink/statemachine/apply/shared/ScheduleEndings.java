package io.peerlink.statemachine.apply.shared;

import io.peerlink.state.v1.NoticeEntry;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Schedules;

/** Ends a pending schedule that its sender did not cancel, and sends the sender a notice. */
public final class ScheduleEndings {
    private ScheduleEndings() {}

    public static void sent(EntryState state, String sender, long id, ScheduleRecord pending, long sequence) {
        state.schedules()
                .end(
                        sender,
                        id,
                        pending,
                        pending.toBuilder()
                                .setState(ScheduleState.SCHEDULE_SENT)
                                .setSequence(sequence));
        notify(
                state,
                sender,
                pending,
                NoticeEntry.Release.newBuilder().setSchedule(id).setSequence(sequence));
    }

    /** Fails the schedule, or cancels it if that is the reason. */
    public static ScheduleRecord unsent(
            EntryState state, String sender, long id, ScheduleRecord pending, Rejection reason) {
        notify(
                state,
                sender,
                pending,
                NoticeEntry.Release.newBuilder().setSchedule(id).setRejection(reason.number()));
        ScheduleRecord.Builder result = reason == Rejection.SCHEDULE_CANCELLED
                ? pending.toBuilder().setState(ScheduleState.SCHEDULE_CANCELLED)
                : pending.toBuilder().setState(ScheduleState.SCHEDULE_FAILED).setRejection(reason.number());
        return state.schedules().end(sender, id, pending, result);
    }

    private static void notify(
            EntryState state, String sender, ScheduleRecord pending, NoticeEntry.Release.Builder result) {
        if (!Schedules.message(pending).getNoReceipts()) {
            state.inboxes()
                    .of(sender)
                    .appendNotice(NoticeEntry.newBuilder()
                            .setConversation(pending.getConversation())
                            .setAtMs(state.clockMs())
                            .setRelease(result));
        }
    }
}
