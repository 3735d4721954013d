package io.peerlink.statemachine.apply.withdraw;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.log.v1.MessageMetadata;
import io.peerlink.log.v1.Withdraw;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.MemberRecord;
import io.peerlink.state.v1.MessageRun;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.apply.shared.Callers;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.GroupVisibility;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Replies;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Row;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Cancels or retracts one message. All its recipients are decided in this entry, so the log orders the command against every confirmation. */
public final class WithdrawApplier {
    private final EntryState state;

    public WithdrawApplier(EntryState state) {
        this.state = state;
    }

    public Outcome apply(Withdraw command) {
        Rejection refusal = command.getOperator().isEmpty() ? Callers.refusal(state, command.getCaller()) : null;
        if (refusal == null && state.scanBudgetLeft() == 0) {
            refusal = Rejection.RATE_LIMITED;
        }
        if (refusal != null) {
            return new Outcome.Refused(refusal);
        }
        Row<MessageRun> row = state.messages().runAt(command.getConversation(), command.getSequence());
        if (row == null) {
            return new Outcome.Refused(Rejection.UNKNOWN_MESSAGE);
        }
        StoredRun run = new StoredRun(row.value());
        state.chargeScan(1 + run.bytes() / 1_024);
        long offset = command.getSequence() - row.lastNumber();
        refusal = offset < run.length() ? refusal(command, run.sender((int) offset)) : Rejection.UNKNOWN_MESSAGE;
        if (refusal == null && !command.getRetract() && state.groups().isChannel(command.getConversation())) {
            refusal = Rejection.NO_RECIPIENTS;
        }
        if (refusal == null && isLateRetraction(command, run, (int) offset)) {
            refusal = Rejection.RETRACT_WINDOW_CLOSED;
        }
        return refusal == null ? withdraw(command, row.lastNumber(), run) : new Outcome.Refused(refusal);
    }

    /** An operator has no window, and the repeat of a retraction always succeeds. */
    private boolean isLateRetraction(Withdraw command, StoredRun run, int offset) {
        return command.getRetract()
                && command.getOperator().isEmpty()
                && !run.isRetracted(offset)
                && !state.userRules().mayRetract(command.getCaller().getPeer(), run.shownSentAtMs(offset));
    }

    private @Nullable Rejection refusal(Withdraw command, String sender) {
        String conversation = command.getConversation();
        boolean isJob = state.queues().find(conversation) != null;
        if (!command.getOperator().isEmpty()) {
            if (command.getRetract()) {
                return state.groups().isManaged(conversation) ? null : Rejection.NOT_MANAGED;
            }
            return isJob ? null : Rejection.NOT_A_QUEUE;
        }
        String caller = command.getCaller().getPeer();
        MemberRecord member = state.groups().rights(conversation, caller);
        boolean isSender = caller.equals(sender);
        boolean isAdmin = GroupVisibility.isAdmin(member);
        if (isSender || isAdmin) {
            boolean asAdmin = command.getAsAdmin()
                    || (command.getAsRoomAdmin() && !isJob && state.userRules().managesRooms(caller));
            return (isSender && command.getAsSender()) || (isAdmin && asAdmin) ? null : Rejection.NOT_PERMITTED;
        }
        // A peer that cannot query the message must not learn that it exists.
        boolean isVisible = isJob
                ? member != null
                : GroupVisibility.showsStatus(state.transaction(), conversation, command.getSequence(), sender, caller);
        return isVisible ? Rejection.NOT_THE_SENDER : Rejection.UNKNOWN_MESSAGE;
    }

    private Outcome withdraw(Withdraw command, long first, StoredRun run) {
        String conversation = command.getConversation();
        long sequence = command.getSequence();
        int offset = (int) (sequence - first);
        Interval message = new Interval(sequence, sequence);
        Withdrawals withdrawals = new Withdrawals(state, conversation, run.sender(offset));
        int recipients = withdrawals.cancel(List.of(new Withdrawals.Part(message, run.noReceipts(offset))));
        if (command.getRetract() && !run.isRetracted(offset)) {
            new Revisions(state, conversation).retracting(first, run, message);
            state.messages().of(conversation).retract(state.transaction(), first, run, List.of(message));
            withdrawals.announceRetraction(message);
            new Revisions(state, conversation).retracted(sequence);
        }
        Conversations.otherSide(conversation, run.sender(offset))
                .filter(recipient -> command.getRetract() || isCancelled(conversation, recipient, sequence))
                .ifPresent(recipient -> withdrawReply(recipient, run.sender(offset), sequence, run.metadata(offset)));
        state.chargeScan(withdrawals.rows());
        JobRange job = state.queues().find(conversation) == null
                ? null
                : JobRange.find(state.transaction(), conversation, sequence, sequence);
        return new Outcome.Withdrawn(
                recipients,
                job != null && job.state() == JobState.JOB_LEASED
                        ? job.lastAttempt().getWorker()
                        : "");
    }

    private boolean isCancelled(String conversation, String recipient, long sequence) {
        UndeliveredRanges.Ending ending =
                UndeliveredRanges.covering(state.transaction(), conversation, recipient, sequence);
        return ending != null && ending.kind() == ReceiptKind.CANCELLED;
    }

    private void withdrawReply(String requester, String replier, long sequence, ByteString metadata) {
        try {
            String id = MessageMetadata.parseFrom(metadata).getInReplyTo();
            int slash = id.indexOf('/');
            if (slash > 0) {
                state.replies()
                        .withdraw(
                                new Replies.Request(
                                        requester, id.substring(0, slash), Long.parseLong(id.substring(slash + 1))),
                                replier,
                                sequence);
            }
        } catch (InvalidProtocolBufferException | NumberFormatException e) {
            // The edge writes no such metadata, so the message is not in the reply index.
        }
    }
}
