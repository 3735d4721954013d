package io.peerlink.statemachine.apply;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.PruneProgress;
import io.peerlink.statemachine.state.ScheduledTask;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/**
 * Forgets what became of messages that were deleted: steps, endings and memberships below the oldest message that is left
 * answer no question any more.
 */
final class WatermarkPruner {
    /** Of one peer in one table, that go at once. */
    private static final int SHARE_ROWS = 300;

    /** What it takes to find that there is nothing to forget of a peer. */
    private static final int ROWS_PER_PEER = 5;

    private final EntryState state;
    private final RecipientPager audience;
    private final RowBudget budget;

    WatermarkPruner(EntryState state, RecipientPager audience, RowBudget budget) {
        this.state = state;
        this.audience = audience;
        this.budget = budget;
    }

    /**
     * Begins after a run was deleted, if none before it is left: what lies above an older one may be the time of its delivery.
     *
     * @param run the work that deleted it
     * @param last its last message
     * @param retainedMs up to when work is due
     */
    void begin(ScheduledTask run, long last, long retainedMs) {
        OpenConversation conversation = state.messages().of(run.name());
        if (conversation.firstSequence() != run.number()) {
            return;
        }
        boolean inProgress = conversation.forgottenBelow() < conversation.firstSequence();
        conversation.trimmedBelow(oldest(conversation, last + 1));
        ScheduledTask work =
                new ScheduledTask(ScheduledTask.Type.RETENTION, retainedMs, run.name(), run.number(), last, "");
        if (!inProgress && Conversations.isDirect(run.name())) {
            goOn(work);
        } else if (!inProgress) {
            // Behind the other runs that go now, so that one round over all members is for all of these.
            state.dueWork().put(work);
        }
    }

    /** Does a part of a round over everybody. */
    void goOn(ScheduledTask due) {
        OpenConversation conversation = state.messages().of(due.name());
        // Where somebody's share is used up, the round ends there for all behind him too.
        long upTo = due.peer().isEmpty() ? conversation.firstSequence() - 1 : due.upTo();
        Interval gone = new Interval(conversation.forgottenBelow(), upTo);
        PruneProgress forgetting = new PruneProgress(due.name(), gone, SHARE_ROWS);
        Participants participants = audience.of(due);
        String done = due.peer();
        long rows = 0;
        for (Participant participant : participants.list()) {
            forget(participant, forgetting);
            done = participant.place();
            rows += ROWS_PER_PEER;
            if (audience.isEnough(rows + forgetting.rows())) {
                break;
            }
        }
        budget.charge(rows + forgetting.rows());
        if (participants.hasBehind(done)) {
            state.dueWork().put(due.behind(done, forgetting.last()));
            return;
        }
        conversation.forgotBelow(forgetting.last() + 1);
        if (conversation.forgottenBelow() < conversation.firstSequence()) {
            state.dueWork().put(due.behind("", forgetting.last()));
        }
    }

    private void forget(Participant participant, PruneProgress forgetting) {
        Transaction transaction = state.transaction();
        String peer = participant.peer();
        Marks.DELIVERED.forget(transaction, peer, forgetting);
        Marks.READ.forget(transaction, peer, forgetting);
        UndeliveredRanges.forget(transaction, peer, forgetting);
        if (participant.membership().last() <= forgetting.last()) {
            state.groups().forget(forgetting.conversation(), peer, participant.membership());
        }
    }

    /** The oldest message that is stored from {@code first} on, or the next that will be. */
    private long oldest(OpenConversation conversation, long first) {
        long next = conversation.lastSequence() + 1;
        if (first >= next) {
            return next;
        }
        byte[] prefix = KeyCodec.prefix(conversation.conversation());
        var oldest =
                state.transaction().ceiling(Tables.MESSAGES, KeyCodec.append(prefix, first), KeyCodec.endOf(prefix));
        return oldest == null ? next : oldest.lastNumber();
    }
}
