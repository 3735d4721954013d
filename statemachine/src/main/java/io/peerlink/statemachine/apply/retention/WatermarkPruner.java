package io.peerlink.statemachine.apply.retention;

import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.OpenConversation;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.PruneProgress;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;

/**
 * Deletes the delivery state of trimmed messages.
 *
 * <p>No query needs the watermarks, undelivered ranges and past memberships below the oldest stored message. The pruner
 * visits the participants page by page and schedules a follow-up task for the rest. Apply thread only.
 */
final class WatermarkPruner {
    /** The maximum number of rows deleted per peer and table in one pass. */
    private static final int PEER_ROWS_MAX = 300;

    /** The cost in rows of checking a peer that has nothing to prune. */
    private static final int ROWS_PER_PEER = 5;

    private final EntryState state;
    private final RecipientPager recipients;
    private final RowBudget budget;

    WatermarkPruner(EntryState state, RecipientPager recipients, RowBudget budget) {
        this.state = state;
        this.recipients = recipients;
        this.budget = budget;
    }

    /**
     * Starts pruning after a run was deleted, but only if no older run is still stored. A mark above an older run may hold that run's
     * delivery time.
     *
     * @param run the task that deleted the run
     * @param last the run's last sequence
     * @param retainedMs the cutoff time of due retention tasks
     */
    void begin(DueTask run, long last, long retainedMs) {
        OpenConversation conversation = state.messages().of(run.name());
        if (conversation.firstSequence() != run.number()) {
            return;
        }
        boolean inProgress = conversation.forgottenBelow() < conversation.firstSequence();
        conversation.trimmedBelow(oldest(conversation, last + 1));
        DueTask work = new DueTask(DueTask.Type.RETENTION, retainedMs, run.name(), run.number(), last, "");
        if (!inProgress && Conversations.isDirect(run.name())) {
            resume(work);
        } else if (!inProgress) {
            // Queue the task after the other runs that this tick deletes, so that one pass over the members covers all
            // of them.
            state.taskQueue().put(work);
        }
    }

    /** Prunes the next page of participants. */
    void resume(DueTask task) {
        OpenConversation conversation = state.messages().of(task.name());
        // If one peer reached the row limit, the pass stops at that sequence for all later peers too.
        long upTo = task.peer().isEmpty() ? conversation.firstSequence() - 1 : task.upTo();
        Interval deleted = new Interval(conversation.forgottenBelow(), upTo);
        PruneProgress progress = new PruneProgress(task.name(), deleted, PEER_ROWS_MAX);
        Participants participants = recipients.of(task);
        String done = task.peer();
        long rows = 0;
        for (Participant participant : participants.list()) {
            forget(participant, progress);
            done = participant.position();
            rows += ROWS_PER_PEER;
            if (recipients.isPageFull(rows + progress.rows())) {
                break;
            }
        }
        budget.charge(rows + progress.rows());
        if (participants.hasMoreAfter(done)) {
            state.taskQueue().put(task.after(done, progress.last()));
            return;
        }
        conversation.forgotBelow(progress.last() + 1);
        if (conversation.forgottenBelow() < conversation.firstSequence()) {
            state.taskQueue().put(task.after("", progress.last()));
        }
    }

    private void forget(Participant participant, PruneProgress progress) {
        Transaction transaction = state.transaction();
        String peer = participant.peer();
        Marks.DELIVERED.forget(transaction, peer, progress);
        Marks.READ.forget(transaction, peer, progress);
        UndeliveredRanges.forget(transaction, peer, progress);
        if (participant.membership().last() <= progress.last()) {
            state.groups().forget(progress.conversation(), peer, participant.membership());
        }
    }

    /** Returns the oldest stored sequence at or after {@code first}, or the next sequence to be assigned if there is none. */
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
