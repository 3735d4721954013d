package io.peerlink.statemachine.view;

import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.TimelineView;
import io.peerlink.statemachine.state.Floors;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;

/** Reads one page of a peer's imported messages in one group. An instance serves one call. */
final class OwnImportReader {
    /** A page ends once it has read this much, counting each run with {@link #RUN_COST} in addition to its size. */
    private static final long COST_MAX = 1 << 20;

    private static final int RUN_COST = 1_024;

    private final Rows rows;
    private final String peer;
    private final String group;
    private final int messagesMax;
    private final List<StateView.MessagesView> found = new ArrayList<>();
    private long cost;
    private long nextAfter;

    OwnImportReader(Rows rows, String peer, String group, int messagesMax) {
        this.rows = rows;
        this.peer = peer;
        this.group = group;
        this.messagesMax = messagesMax;
    }

    TimelineView.ImportPage read(long afterSequence) {
        GroupRecord record = Groups.findOrEmpty(rows, group);
        FormerMemberRecord former = FormerMembers.find(rows, group, peer);
        if (former != null && !record.getManagedBy().isEmpty() && !record.getHistoryDeleted()) {
            Interval range = FormerMembers.membership(former)
                    .clip(Math.max(afterSequence + 1, Floors.of(rows, group, 1)), Interval.OPEN);
            Messages.walk(
                    rows,
                    group,
                    range.first(),
                    range.last(),
                    (first, row) -> add(new MessageReader.Found(group, first, new StoredRun(row)), range));
        }
        return new TimelineView.ImportPage(List.copyOf(found), nextAfter);
    }

    /** Returns false once the page is full. */
    private boolean add(MessageReader.Found run, Interval range) {
        Interval part = range.clip(run.first(), run.lastSequence());
        cost += RUN_COST + run.run().bytes();
        // A run holds either imported messages or sent ones.
        for (long sequence = part.first(); run.run().isImported(0) && sequence <= part.last(); sequence++) {
            if (run.sender(sequence).equals(peer) && found.add(run.view(sequence)) && found.size() == messagesMax) {
                nextAfter = sequence;
                return false;
            }
        }
        nextAfter = cost < COST_MAX ? 0 : part.last();
        return nextAfter == 0;
    }
}
