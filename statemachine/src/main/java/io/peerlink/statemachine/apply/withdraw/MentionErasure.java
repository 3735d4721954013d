package io.peerlink.statemachine.apply.withdraw;

import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredMessage;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The step of an erasure that removes the peer from the mentions in its former groups. Its direct conversations are deleted before. */
final class MentionErasure {
    private static final int MESSAGES_PER_STEP = 25;
    private static final int ROWS_PER_MESSAGE = 6;

    private MentionErasure() {}

    /** Takes one step from the position in {@code erasure}, and returns true once nothing is left. */
    static boolean step(EntryState state, String peer, ErasureRecord.Builder erasure, RowBudget budget) {
        if (erasure.getSequence() == 0) {
            List<String> next = FormerMembers.groupsOf(state.transaction(), peer, erasure.getConversation(), 1);
            if (next.isEmpty()) {
                return true;
            }
            erasure.setConversation(next.get(0));
        }
        String group = erasure.getConversation();
        Interval rest =
                new Interval(Math.max(erasure.getSequence(), state.messages().floor(group)), Interval.OPEN);
        erasure.clearSequence();
        budget.charge(3);
        long bytes = 0;
        for (long sequence : LabelIndex.find(state.transaction(), group, peer, rest, MESSAGES_PER_STEP)) {
            StoredMessage message = Objects.requireNonNull(state.messages().find(group, sequence));
            state.messages().of(group).removeMention(state.transaction(), message, peer);
            if (message.labels().getMentionsList().contains(peer)) {
                new Revisions(state, group).changed(sequence, UnaryOperator.identity());
            }
            erasure.setSequence(sequence + 1);
            budget.charge((long) ROWS_PER_MESSAGE + message.cost());
            bytes += message.run().bytes();
            if (bytes >= MessageErasure.BYTES_PER_STEP) {
                break;
            }
        }
        return false;
    }
}
