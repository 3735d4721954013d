package io.peerlink.statemachine.apply;

import io.peerlink.log.v1.JoinGroup;
import io.peerlink.log.v1.OperatorCommand;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.Role;
import io.peerlink.state.v1.ScheduleRecord;
import io.peerlink.state.v1.ScheduleState;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.application.UserApplier;
import io.peerlink.statemachine.apply.group.ChangeGroupApplier;
import io.peerlink.statemachine.apply.group.JoinGroupApplier;
import io.peerlink.statemachine.apply.shared.ScheduleEndings;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.RestoreHold;
import io.peerlink.statemachine.state.Schedules;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Applies an operator's changes to schedules, webhooks, groups, suspensions and the hold. */
final class OperatorApplier {
    private final EntryState state;
    private final ChangeGroupApplier groups;

    OperatorApplier(EntryState state, ChangeGroupApplier groups) {
        this.state = state;
        this.groups = groups;
    }

    Outcome apply(OperatorCommand command) {
        if (!state.entry().reached(Formats.of(command))) {
            return new Outcome.Refused(Rejection.BAD_REQUEST);
        }
        return switch (command.getKindCase()) {
            case CANCEL_SCHEDULE ->
                cancel(
                        command.getCancelSchedule().getSender(),
                        command.getCancelSchedule().getSchedule());
            case REMOVE_WEBHOOK -> {
                state.webhooks().remove(command.getRemoveWebhook());
                yield new Outcome.Done();
            }
            case APPOINT_OWNER -> {
                Rejection refusal = appoint(
                        command.getAppointOwner().getJoin(),
                        command.getAppointOwner().getPeer());
                yield refusal == null ? new Outcome.Done() : new Outcome.Refused(refusal);
            }
            case HOLD -> {
                RestoreHold.set(state, command.getHold());
                yield new Outcome.Done();
            }
            case SUSPEND ->
                new UserApplier(state)
                        .suspendAsOperator(
                                command.getSuspend().getPeer(),
                                command.getSuspend().getSuspended());
            case CHANGE_GROUP -> new Outcome.Executed(groups.applyAsOperator(command.getChangeGroup()));
            case KIND_NOT_SET -> new Outcome.Refused(Rejection.BAD_REQUEST);
        };
    }

    private Outcome cancel(String sender, long id) {
        ScheduleRecord schedule = Schedules.find(state.transaction(), sender, id);
        if (schedule == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_SCHEDULE);
        }
        if (schedule.getState() == ScheduleState.SCHEDULE_PENDING) {
            schedule = ScheduleEndings.unsent(state, sender, id, schedule, Rejection.SCHEDULE_CANCELLED);
        }
        return new Outcome.ScheduleEnded(Schedules.view(sender, id, schedule));
    }

    /** Makes a member an owner. Another peer is added only to a group without an owner, where nobody may be able to invite it. */
    private @Nullable Rejection appoint(JoinGroup join, String peer) {
        String group = join.getGroup();
        NameKind kind = state.nameKind(group);
        if (kind == NameKind.PEER) {
            return Rejection.NOT_A_GROUP;
        }
        if ((kind != NameKind.GROUP && kind != NameKind.QUEUE) || state.peers().findActive(peer) == null) {
            return Rejection.UNKNOWN_NAME;
        }
        MemberRecord member = state.groups().member(group, peer);
        if (member != null) {
            state.groups().setRole(group, peer, member, Role.ROLE_OWNER);
            return null;
        }
        return Objects.requireNonNull(state.groups().find(group)).getOwnerCount() == 0
                ? new JoinGroupApplier(state).add(peer, join, Role.ROLE_OWNER)
                : Rejection.PEER_NOT_A_MEMBER;
    }
}
