package io.peerlink.statemachine.apply.withdraw;

import io.peerlink.state.v1.ErasureRecord;
import io.peerlink.state.v1.FormerMemberRecord;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.apply.retention.ThreadCleanup;
import io.peerlink.statemachine.apply.shared.RowBudget;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.FailureReasons;
import io.peerlink.statemachine.state.FormerMembers;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.Participants;
import io.peerlink.statemachine.state.Revisions;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/** The steps of an erasure that concern conversations. Each method takes one step, and returns true once nothing is left. */
final class MessageErasure {
    static final int BYTES_PER_STEP = 512 * 1_024;

    private static final int RUNS_PER_STEP = 100;
    private static final int GROUPS_PER_STEP = 50;
    /** Limits the product of message ranges and members in one step. A step always takes at least one range. */
    private static final int ENDINGS_PER_STEP = 1_000;
    /** A step ends with the run at which its runs have this many rows in the index of labels, and dropped mentions of the peer. */
    private static final int LABELS_PER_STEP = 1_000;
    /** An erasure lists this many retractions in a group as changes. Beyond that, reloading is cheaper for the readers. */
    private static final int LISTED_MAX = 1_000;

    private static final int LISTED_RANGES_PER_STEP = 200;
    private static final int ROWS_PER_CHANGE = 4;

    private final EntryState state;
    private final String peer;
    private final ErasureRecord.Builder erasure;
    private final RowBudget budget;

    /** @param erasure holds the position, which each step advances */
    MessageErasure(EntryState state, String peer, ErasureRecord.Builder erasure, RowBudget budget) {
        this.state = state;
        this.peer = peer;
        this.erasure = erasure;
        this.budget = budget;
    }

    /** A stored run, and the peer's messages in it that this step withdraws. */
    private record Run(long first, StoredRun stored, List<Withdrawals.Part> parts) {}

    /** @param next the first sequence that the step did not cover */
    private record Window(List<Run> runs, long next) {
        /** Returns true if a message between this sequence and the window's end is not stored. */
        boolean hasGapFrom(long first) {
            long expected = first;
            for (Run run : runs) {
                if (run.first() > expected) {
                    return true;
                }
                expected = run.first() + run.stored().length();
            }
            return expected < next;
        }

        List<Withdrawals.Part> parts() {
            return runs.stream().flatMap(run -> run.parts().stream()).toList();
        }
    }

    /** Deletes runs of the first direct conversation in the peer's list. The inbox phase has ended the messages to the peer. */
    boolean deleteDirect() {
        byte[] prefix = KeyCodec.prefix(peer);
        var listed = state.transaction()
                .ceiling(
                        Tables.CONVERSATION_LISTS,
                        KeyCodec.append(KeyCodec.append(prefix, erasure.getListFrom()), erasure.getConversation()),
                        KeyCodec.endOf(prefix));
        if (listed == null) {
            return true;
        }
        String conversation = KeyCodec.nameAt(listed.key(), prefix.length + Long.BYTES);
        if (!conversation.equals(erasure.getConversation())) {
            // The erasure of the other peer may have finished the previous conversation.
            erasure.setConversation(conversation)
                    .clearSequence()
                    .clearRetracted()
                    .setListFrom(KeyCodec.number(listed.key(), prefix.length));
        }
        Interval all = new Interval(1, state.messages().of(conversation).lastSequence());
        Withdrawals withdrawals = new Withdrawals(state, conversation, peer);
        Window window = cancelNext(
                withdrawals, conversation, all.clip(erasure.getSequence(), Interval.OPEN), Integer.MAX_VALUE);
        for (Run run : window.runs()) {
            state.transaction().delete(Tables.MESSAGES, KeyCodec.numbered(conversation, run.first()));
            run.stored()
                    .indexRows()
                    .forEach(row -> LabelIndex.remove(
                            state.transaction(), conversation, row.label(), run.first() + row.offset()));
        }
        recordChange(conversation, window);
        if (advance(withdrawals, window, all)) {
            state.messages().of(conversation).unlist(state.transaction(), state.taskQueue());
            ThreadCleanup.afterDeletion(state, conversation, all, List.of());
            FailureReasons.addLocation(state, peer, conversation);
        }
        return false;
    }

    /** Continues in the current group, or looks for the next group in which the peer was a member. */
    boolean retractInGroups() {
        if (erasure.hasNotifyAfter()) {
            notifyNext(erasure.getConversation());
            return false;
        }
        if (erasure.getSequence() > 0) {
            retractIn(erasure.getConversation());
            return false;
        }
        if (knowsFormerMembers()) {
            List<String> next = FormerMembers.groupsOf(state.transaction(), peer, erasure.getConversation(), 1);
            next.forEach(this::begin);
            return next.isEmpty();
        }
        int[] visited = {0};
        state.transaction()
                .scan(
                        Tables.GROUPS,
                        KeyCodec.after(KeyCodec.name(erasure.getConversation())),
                        KeyCodec.endOfNames(),
                        row -> {
                            erasure.setConversation(KeyCodec.nameAt(row.key(), 0));
                            if (Entitlements.latest(state.transaction(), erasure.getConversation(), peer, Interval.OPEN)
                                    != null) {
                                erasure.setSequence(1);
                            }
                            return ++visited[0] < GROUPS_PER_STEP && erasure.getSequence() == 0;
                        });
        budget.charge(2L * visited[0]);
        return visited[0] == 0;
    }

    private boolean knowsFormerMembers() {
        return state.entry().reached(Formats.VERSION_0_4);
    }

    private void begin(String group) {
        Interval trimmed = writable(group).clip(1, state.messages().floor(group) - 1);
        erasure.setConversation(group)
                .setSequence(1)
                .setRetracted(!trimmed.isEmpty())
                .clearRetractions();
        FailureReasons.addLocation(state, peer, group);
        budget.charge(3);
    }

    /** Returns the sequences at which the peer may have sent a message. */
    private Interval writable(String conversation) {
        if (Conversations.isDirect(conversation)) {
            return new Interval(1, Interval.OPEN);
        }
        FormerMemberRecord former = FormerMembers.find(state.transaction(), conversation, peer);
        return former != null && former.getCouldSend() ? FormerMembers.membership(former) : new Interval(1, 0);
    }

    private void notifyNext(String group) {
        FormerMemberRecord former = FormerMembers.find(state.transaction(), group, peer);
        // The row can be missing if the tenure was trimmed while the migration to log format 15 ran.
        Interval membership = former == null
                ? new Interval(1, state.messages().of(group).lastSequence())
                : FormerMembers.membership(former);
        RetractionNotices notices = new RetractionNotices(state, group, peer);
        notices.ofErasure(membership, erasure.getNotifyAfter())
                .ifPresentOrElse(erasure::setNotifyAfter, erasure::clearNotifyAfter);
        budget.charge(notices.rows());
    }

    private void retractIn(String group) {
        // A back end's messages in a managed group lie in no membership.
        FormerMemberRecord former =
                state.groups().isManaged(group) ? FormerMembers.find(state.transaction(), group, peer) : null;
        Interval last = former != null
                ? FormerMembers.membership(former)
                : Entitlements.latest(state.transaction(), group, peer, Interval.OPEN);
        Interval all = new Interval(1, last == null ? 0 : last.last());
        Interval[] membership = {new Interval(all.last() + 1, all.last())};
        if (former != null) {
            membership[0] = FormerMembers.membership(former).clip(erasure.getSequence(), Interval.OPEN);
        } else if (erasure.getSequence() <= all.last()) {
            Entitlements.walk(
                    state.transaction(), group, peer, all.clip(erasure.getSequence(), Interval.OPEN), part -> {
                        membership[0] = part;
                        return false;
                    });
        }
        // Former members count too, because those of a deleted group still have pending messages.
        int members = Participants.recipients(state.transaction(), group, "", ENDINGS_PER_STEP)
                .list()
                .size();
        budget.charge(members);
        Withdrawals withdrawals = new Withdrawals(state, group, peer);
        int partsMax = Math.max(1, ENDINGS_PER_STEP / Math.max(1, members));
        Window window = cancelNext(
                withdrawals,
                group,
                membership[0],
                listsRetractions() ? Math.min(partsMax, LISTED_RANGES_PER_STEP) : partsMax);
        for (Run run : window.runs()) {
            StoredRun stored = removeDroppedMentions(group, run);
            if (!run.parts().isEmpty()) {
                run.parts().forEach(part -> new Revisions(state, group).retracting(run.first(), stored, part.range()));
                state.messages()
                        .of(group)
                        .retract(
                                state.transaction(),
                                run.first(),
                                stored,
                                run.parts().stream()
                                        .map(Withdrawals.Part::range)
                                        .toList());
            }
        }
        if (!window.parts().isEmpty()) {
            recordRetractions(group, window);
        }
        advance(withdrawals, window, all);
    }

    /** No index leads to a mention that the peer's block has dropped, but it lies within a membership, whose runs this phase reads. */
    private StoredRun removeDroppedMentions(String group, Run run) {
        List<Integer> offsets = droppedMentions(run);
        if (offsets.isEmpty()) {
            return run.stored();
        }
        StoredRun stored =
                state.messages().of(group).removeDroppedMentions(state.transaction(), run.first(), run.stored(), peer);
        // The sender's devices get the same change as for any other mention, so they learn of no block.
        Revisions revisions = new Revisions(state, group);
        offsets.forEach(offset -> revisions.changed(run.first() + offset, UnaryOperator.identity()));
        budget.charge((long) ROWS_PER_CHANGE * offsets.size());
        return stored;
    }

    private List<Integer> droppedMentions(Run run) {
        return state.entry().reached(Formats.VERSION_0_8) ? run.stored().droppedMentionsOf(peer) : List.of();
    }

    private boolean listsRetractions() {
        return state.entry().reached(Formats.VERSION_0_7) && erasure.getRetractions() <= LISTED_MAX;
    }

    private void recordRetractions(String group, Window window) {
        List<Interval> ranges =
                window.parts().stream().map(Withdrawals.Part::range).toList();
        long count = ranges.stream()
                .mapToLong(range -> range.last() - range.first() + 1)
                .sum();
        if (listsRetractions()) {
            erasure.setRetractions(erasure.getRetractions() + count);
        }
        if (listsRetractions()) {
            Revisions revisions = new Revisions(state, group);
            ranges.forEach(
                    range -> LongStream.rangeClosed(range.first(), range.last()).forEach(revisions::retracted));
            budget.charge(ROWS_PER_CHANGE * count);
        } else {
            recordChange(group, window);
        }
    }

    private void recordChange(String conversation, Window window) {
        if (!window.runs().isEmpty()) {
            new Revisions(state, conversation)
                    .erased(new Interval(window.runs().get(0).first(), window.next() - 1));
        }
    }

    /** Reads the next runs in the range, and cancels at most {@code partsMax} ranges of the peer's messages in them. */
    private Window cancelNext(Withdrawals withdrawals, String conversation, Interval range, int partsMax) {
        state.messages().seal(conversation);
        List<Run> runs = new ArrayList<>();
        long[] next = {range.last() + 1};
        int[] partsLeft = {partsMax};
        long[] bytes = {0};
        long[] labels = {0};
        Messages.walk(
                state.transaction(),
                conversation,
                Math.max(range.first(), state.messages().floor(conversation)),
                range.last(),
                (first, row) -> {
                    Run run = new Run(first, new StoredRun(row), new ArrayList<>());
                    runs.add(run);
                    budget.chargeFor(row);
                    bytes[0] += run.stored().bytes();
                    int indexRows = run.stored().indexRows().size();
                    labels[0] += indexRows + droppedMentions(run).size();
                    budget.charge(indexRows);
                    for (StoredRun.Span span : run.stored().spans()) {
                        if (span.sender().equals(peer) && !span.retracted()) {
                            long spanFirst = first + span.offset();
                            if (partsLeft[0]-- == 0) {
                                next[0] = Math.max(range.first(), spanFirst);
                                return false;
                            }
                            run.parts()
                                    .add(new Withdrawals.Part(
                                            new Interval(spanFirst, spanFirst + span.count() - 1), span.noReceipts()));
                        }
                    }
                    boolean full =
                            runs.size() == RUNS_PER_STEP || bytes[0] >= BYTES_PER_STEP || labels[0] >= LABELS_PER_STEP;
                    if (full) {
                        next[0] = first + run.stored().length();
                    }
                    return !full;
                });
        Window window = new Window(runs, next[0]);
        if (!window.parts().isEmpty()) {
            withdrawals.cancel(window.parts());
            if (!knowsFormerMembers() || withdrawals.mayHaveCopies()) {
                erasure.setRetracted(true);
            }
        }
        // Recipients may also hold copies of trimmed messages, whose senders are no longer known.
        if (knowsFormerMembers()
                && window.hasGapFrom(range.first())
                && !writable(conversation).isEmpty()) {
            erasure.setRetracted(true);
        }
        return window;
    }

    /** Moves the position past the window. At the end of {@code all}, it sends one notice for the whole conversation and returns true. */
    private boolean advance(Withdrawals withdrawals, Window window, Interval all) {
        boolean finished = window.next() > all.last();
        if (finished && erasure.getRetracted()) {
            if (knowsFormerMembers() && !Conversations.isDirect(erasure.getConversation())) {
                erasure.setNotifyAfter("");
            } else {
                withdrawals.announceRetraction(all);
            }
        }
        erasure.setSequence(finished ? 0 : window.next()).setRetracted(erasure.getRetracted() && !finished);
        budget.charge(withdrawals.rows() + window.runs().size());
        return finished;
    }
}
