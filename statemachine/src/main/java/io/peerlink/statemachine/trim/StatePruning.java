package io.peerlink.statemachine.trim;

import io.peerlink.log.v1.ConversationTrim;
import io.peerlink.log.v1.PeerTrim;
import io.peerlink.state.v1.FloorRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.state.Groups;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Participants.Participant;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the steps, endings and tenures of one conversation's trimmed messages, and advances its {@link FloorRecord}. An instance serves
 * one plan.
 *
 * <p>It prunes only below a floor that is already applied. If a cursor passes an ending there later, the confirmation deletes that ending
 * itself, so a delayed plan leaves no ending behind.
 */
final class StatePruning {
    /** A prune costs several seeks, so a direct conversation or a channel that still has messages waits until this many are trimmed. */
    private static final int DIRECT_MESSAGES_MIN = 64;

    private static final int PARTICIPANTS_PER_PAGE = 300;
    private static final int SEEKS_PER_PEER = 3;

    private final Rows rows;
    private final String conversation;
    private final FloorRecord.Builder floor;
    private final PlanBudget budget;
    /** A channel keeps no delivery state, so only its tenures are pruned. */
    private final boolean isChannel;

    private final Set<String> visited = new TreeSet<>();

    /** The target of this prune. It falls if one peer has more rows than a plan can hold, and a later prune covers the rest. */
    private long below;

    StatePruning(Rows rows, String conversation, FloorRecord.Builder floor, PlanBudget budget) {
        this.rows = rows;
        this.conversation = conversation;
        this.floor = floor;
        this.budget = budget;
        this.isChannel = floor.getFirstSequence() > floor.getForgottenBelow() && Groups.isChannel(rows, conversation);
    }

    /** Adds the next rows to {@code trim}. Returns false if more remain. */
    boolean select(long lastSequence, ConversationTrim.Builder trim) {
        if (!isDue(lastSequence)) {
            return true;
        }
        below = floor.getPruneAfter().isEmpty() ? floor.getFirstSequence() : floor.getPruneBelow();
        String done = isChannel && floor.getPruneAfter().isEmpty() ? Participants.BEFORE_FORMER : floor.getPruneAfter();
        Participants page = Participants.page(rows, conversation, done, PARTICIPANTS_PER_PAGE);
        for (Participant participant : page.list()) {
            prune(participant, trim);
            done = participant.position();
            if (budget.isExhausted()) {
                break;
            }
        }
        if (page.hasMoreAfter(done)) {
            floor.setPruneBelow(below).setPruneAfter(done);
            return false;
        }
        floor.setForgottenBelow(below).clearPruneBelow().clearPruneAfter();
        return below == floor.getFirstSequence();
    }

    private boolean isDue(long lastSequence) {
        long trimmed = floor.getFirstSequence() - floor.getForgottenBelow();
        boolean mayWait = (Conversations.isDirect(conversation) || isChannel)
                && floor.getFirstSequence() <= lastSequence
                && floor.getPruneAfter().isEmpty();
        return trimmed >= (mayWait ? DIRECT_MESSAGES_MIN : 1);
    }

    private void prune(Participant participant, ConversationTrim.Builder trim) {
        PeerTrim.Builder peer = PeerTrim.newBuilder();
        // A peer with several memberships appears once for each.
        if (!isChannel && visited.add(participant.peer())) {
            byte[] prefix = KeyCodec.prefix(conversation, participant.peer());
            peer.addAllDeliveredSteps(Deltas.of(steps(Marks.DELIVERED, prefix)))
                    .addAllReadSteps(Deltas.of(steps(Marks.READ, prefix)))
                    .addAllEndings(Deltas.of(endings(prefix)));
            budget.chargeReads(SEEKS_PER_PEER);
        }
        Interval membership = participant.membership();
        if (membership.last() < below) {
            peer.addTenuresBuilder().setAfterSequence(membership.first() - 1).setUntilSequence(membership.last());
        }
        int keys = peer.getDeliveredStepsCount()
                + peer.getReadStepsCount()
                + peer.getEndingsCount()
                + peer.getTenuresCount();
        if (keys > 0) {
            trim.addPeers(peer.setPeer(participant.peer()));
            budget.chargeKeys(keys);
        }
    }

    /**
     * Returns all steps below the target except the highest. That one may be the watermark. It also stops the next prune's backward seek,
     * which would otherwise pass the tombstones of all older steps.
     */
    private List<Long> steps(Marks marks, byte[] prefix) {
        List<Long> steps = new ArrayList<>();
        byte[] first = KeyCodec.append(prefix, floor.getForgottenBelow());
        rows.scan(marks.table(), first, KeyCodec.append(prefix, below), step -> {
            steps.add(step.lastNumber());
            return hasRoomAfter(steps.size(), step.lastNumber());
        });
        if (!steps.isEmpty()) {
            steps.removeLast();
            byte[] kept = rows.floorKey(marks.table(), prefix, KeyCodec.append(prefix, floor.getForgottenBelow() - 1));
            if (kept != null) {
                steps.add(0, KeyCodec.lastNumber(kept));
            }
        }
        return steps;
    }

    /** An ending stays until the peer's cursor has passed it. Until then, it alone shows that the inbox entries are not pending. */
    private List<Long> endings(byte[] prefix) {
        List<Long> passed = new ArrayList<>();
        int[] read = {0};
        byte[] first = KeyCodec.append(prefix, floor.getForgottenBelow());
        rows.scan(Tables.ENDINGS, first, KeyCodec.append(prefix, below), ending -> {
            if (ending.value().getPassed()) {
                passed.add(ending.lastNumber());
            }
            return hasRoomAfter(++read[0], ending.lastNumber());
        });
        return passed;
    }

    /** Returns false, and lowers the target to just above this sequence, if one peer's rows fill a whole plan. */
    private boolean hasRoomAfter(int rowsRead, long sequence) {
        budget.chargeReads(1);
        if (rowsRead > budget.keysMax()) {
            below = sequence + 1;
            return false;
        }
        return true;
    }
}
