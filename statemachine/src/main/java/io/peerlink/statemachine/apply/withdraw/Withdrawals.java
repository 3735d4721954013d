package io.peerlink.statemachine.apply.withdraw;

import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.apply.queue.JobCancellation;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.OpenQueue;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.UndeliveredRanges;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Cancels stored messages of one sender in one conversation, and announces their retraction. Apply thread only. */
final class Withdrawals {
    private static final int PARTICIPANTS_PER_PAGE = 1_000;

    private final EntryState state;
    private final String conversation;
    private final String sender;
    private final SortedSet<String> workers = new TreeSet<>();
    private long rows;

    /** Consecutive messages of the sender within one span. */
    record Part(Interval range, boolean noReceipts) {}

    Withdrawals(EntryState state, String conversation, String sender) {
        this.state = state;
        this.conversation = conversation;
        this.sender = sender;
    }

    /** Returns the cost of the work so far. */
    long rows() {
        return rows;
    }

    /**
     * Ends the messages for every recipient that has not confirmed them.
     *
     * @param parts ascending, and not empty
     * @return the number of recipients examined
     */
    int cancel(List<Part> parts) {
        OpenQueue queue = state.queues().find(conversation);
        if (queue != null) {
            JobCancellation jobs = new JobCancellation(state, queue);
            parts.forEach(part -> rows += jobs.cancel(part.range()));
            workers.addAll(jobs.workers());
            return 1;
        }
        int recipients = 0;
        String after = "";
        for (boolean more = true; more; ) {
            Participants page =
                    Participants.recipients(state.transaction(), conversation, after, PARTICIPANTS_PER_PAGE);
            for (Participant participant : page.list()) {
                if (Entitlements.receivesFrom(conversation, sender, participant.peer())) {
                    cancelFor(participant, parts);
                    recipients++;
                }
                after = participant.position();
            }
            more = page.hasMore();
        }
        parts.forEach(part -> state.replies().answered(conversation, part.range()));
        return recipients;
    }

    private void cancelFor(Participant participant, List<Part> parts) {
        String peer = participant.peer();
        Interval wanted = participant
                .membership()
                .clip(parts.get(0).range().first(), parts.getLast().range().last());
        rows++;
        if (wanted.isEmpty()) {
            return;
        }
        Interval unconfirmed =
                wanted.clip(Marks.DELIVERED.watermark(state.transaction(), conversation, peer) + 1, Interval.OPEN);
        if (unconfirmed.isEmpty()) {
            return;
        }
        var endings = UndeliveredRanges.within(
                state.transaction(), conversation, peer, unconfirmed.first(), unconfirmed.last(), Integer.MAX_VALUE);
        rows += 1 + endings.size();
        for (Part part : parts) {
            Interval range = part.range().clip(unconfirmed.first(), unconfirmed.last());
            for (Interval pending : UndeliveredRanges.subtract(range.first(), range.last(), endings)) {
                UndeliveredRanges.put(
                        state.transaction(), conversation, peer, pending, ReceiptKind.CANCELLED, state.clockMs());
                state.inboxes().messagesEnded(peer);
                if (!part.noReceipts()) {
                    state.inboxes()
                            .of(sender)
                            .appendReceipt(Receipts.of(state, ReceiptKind.CANCELLED, peer, conversation, pending));
                }
                rows += 2;
            }
        }
    }

    /** Returns false if the cancelled messages are jobs that no worker has leased. */
    boolean mayHaveCopies() {
        return state.queues().find(conversation) == null || !workers.isEmpty();
    }

    /** Announces that the sender's cancelled messages in the range are retracted. */
    void announceRetraction(Interval range) {
        RetractionNotices notices = new RetractionNotices(state, conversation, sender);
        notices.ofStored(range, workers);
        rows += notices.rows();
    }
}
