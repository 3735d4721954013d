package io.peerlink.statemachine.view;

import io.peerlink.statemachine.ThreadView;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.state.ThreadId;
import io.peerlink.statemachine.state.ThreadMarks;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Decides which replies of one conversation are unread in the threads that a peer follows. An instance serves one call. */
final class UnreadReplies {
    private static final int REPLIES_MAX = 1_000;
    private static final int ENDINGS_MAX = 200;
    /** The fixed cost of reading a row, in addition to its size. */
    private static final int ROW_BYTES = 4 * 1024;
    /** About 250 small rows. */
    private static final long COST_MAX = 1024 * 1024;

    private final Rows rows;
    private final MessageReader messages;
    private final String conversation;
    private final String peer;
    private final Blocks blocks;
    /** No reply up to this sequence is unread. */
    private final long readUpTo;

    private final Map<Long, Optional<Long>> marks = new TreeMap<>();
    private long cost;

    UnreadReplies(Rows rows, MessageReader messages, String conversation, String peer) {
        this.rows = rows;
        this.messages = messages;
        this.conversation = conversation;
        this.peer = peer;
        this.blocks = new Blocks(rows, peer);
        long readMark = Marks.READ.watermark(rows, conversation, peer);
        this.readUpTo = ThreadMarks.joinedAfter(rows, peer, conversation)
                .map(joined -> Math.max(joined, ThreadMarks.of(rows, peer, conversation, readMark)))
                .orElse(Interval.OPEN - 1);
    }

    /** Returns the conversations in which the peer may have an unread thread, up to 1,000. */
    static List<String> conversations(Rows rows, String peer) {
        List<String> found = new ArrayList<>();
        byte[] end = KeyCodec.endOf(KeyCodec.prefix(peer));
        var row = rows.ceiling(Tables.UNREAD_THREADS, KeyCodec.prefix(peer), end);
        while (row != null && found.size() < REPLIES_MAX) {
            String conversation = ThreadId.of(Tables.UNREAD_THREADS, row.key()).conversation();
            found.add(conversation);
            row = rows.ceiling(Tables.UNREAD_THREADS, KeyCodec.endOf(KeyCodec.prefix(peer, conversation)), end);
        }
        return found;
    }

    /** Returns the sequence up to which the peer has read all threads. */
    long readUpTo() {
        return readUpTo;
    }

    /** Returns the cost in bytes read. */
    long cost() {
        return cost;
    }

    /** Returns the sequence up to which the peer has read a thread, or empty if it does not follow it. */
    Optional<Long> markOf(long root) {
        return marks.computeIfAbsent(
                root,
                _ -> new ThreadId(conversation, root)
                        .follower(rows, peer)
                        .map(follower -> Math.max(readUpTo, follower.getReadUpTo())));
    }

    /** Own, blocked and retracted replies do not count. Neither do those that have ended for the peer, as in its conversation list. */
    ThreadView.Unread count(long root) {
        long after = markOf(root).orElse(Interval.OPEN - 1);
        List<Long> replies =
                new ThreadId(conversation, root).replies(rows, new Interval(after + 1, Interval.OPEN), REPLIES_MAX);
        if (replies.isEmpty()) {
            return ThreadView.Unread.NONE;
        }
        long last = replies.getLast();
        var endings = UndeliveredRanges.within(rows, conversation, peer, replies.get(0), last, ENDINGS_MAX);
        long known = endings.size() == ENDINGS_MAX
                ? endings.get(ENDINGS_MAX - 1).range().last()
                : last;
        boolean isMinimum = replies.size() == REPLIES_MAX;
        long costMax = cost + COST_MAX;
        List<Long> unread = new ArrayList<>();
        long mentions = 0;
        long lastRun = 0;
        for (long sequence : replies) {
            if (sequence > known || cost >= costMax) {
                isMinimum = true;
                break;
            }
            MessageReader.Found found = Objects.requireNonNull(messages.find(conversation, sequence));
            cost += found.first() == lastRun ? 0 : ROW_BYTES + found.run().bytes();
            lastRun = found.first();
            if (counts(found, sequence) && !found.hasEnded(sequence, endings)) {
                unread.add(sequence);
                mentions += mentionsPeer(found, sequence) ? 1 : 0;
            }
        }
        return new ThreadView.Unread(unread.size(), mentions, unread.isEmpty() ? 0 : unread.get(0), isMinimum);
    }

    /** Returns false for an own, blocked or retracted reply. */
    boolean counts(MessageReader.Found found, long sequence) {
        String sender = found.sender(sequence);
        return !found.isRetracted(sequence) && !sender.equals(peer) && !blocks.stopMentionsBy(sender);
    }

    boolean mentionsPeer(MessageReader.Found found, long sequence) {
        return LabelIndex.mentioned(found.sender(sequence), found.labels(sequence))
                .contains(peer);
    }

    /**
     * Returns true if a webhook that waits for a read must still report the message. The mark of a followed thread decides for its replies.
     *
     * @param readMark the peer's read mark in the conversation
     * @param allReplies whether the webhook also reports the replies behind that mark which do not mention the peer
     */
    boolean awaitsPost(MessageReader.Found found, long sequence, long readMark, boolean allReplies) {
        long root = found.labels(sequence).getThread();
        Optional<Long> mark = root == 0 ? Optional.empty() : markOf(root);
        if (mark.isEmpty()) {
            return sequence > readMark;
        }
        return sequence > mark.get()
                && (sequence > readMark || (counts(found, sequence) && (allReplies || mentionsPeer(found, sequence))));
    }
}
