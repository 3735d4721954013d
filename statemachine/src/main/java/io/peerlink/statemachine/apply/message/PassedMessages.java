package io.peerlink.statemachine.apply.message;

import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.apply.shared.Receipts;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.EntryState;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects the pending messages in a range of one peer's inbox, grouped by conversation and sender. The maps are sorted so that every
 * router generates receipts in the same order. Apply thread only.
 */
public final class PassedMessages {
    private final EntryState state;
    private final Transaction transaction;
    private final String peer;
    private final Map<String, Passed> conversations = new TreeMap<>();
    private final Map<String, Ended> ended = new TreeMap<>();

    public PassedMessages(EntryState state, String peer) {
        this.state = state;
        this.transaction = state.transaction();
        this.peer = peer;
    }

    /** The already ended ranges of a conversation. {@code last} is the conversation's last message in this inbox range. */
    private record Ended(List<UndeliveredRanges.Ending> endings, long last) {}

    /** Consecutive messages of one sender in the inbox. */
    private record Span(String sender, Interval range, boolean noReceipts) {}

    /**
     * The collected messages of one conversation: the merged ranges, and the receipt ranges per membership and sender.
     *
     * <p>A receipt never spans two memberships, because it would cover the messages sent between them. It also never spans an ended message
     * of the same sender, who may no longer know that the message ended, or a message that was sent without receipts.
     */
    private final class Passed {
        private final String conversation;
        private final List<Span> spans = new ArrayList<>();
        private final List<Interval> ranges = new ArrayList<>();
        private final List<Map<String, List<Interval>>> senders = new ArrayList<>();
        /** Senders whose latest message gets no receipt, so that their next receipt starts a new range. */
        private final Set<String> splitSenders = new TreeSet<>();

        private @Nullable Interval membership;

        private Passed(String conversation) {
            this.conversation = conversation;
        }

        private void add(Span span, Interval range) {
            Interval last = ranges.isEmpty() ? null : ranges.getLast();
            if (last != null && last.last() + 1 == range.first()) {
                ranges.set(ranges.size() - 1, new Interval(last.first(), range.last()));
            } else {
                ranges.add(range);
                if (last == null || crossesMemberships(last.last(), range.first())) {
                    senders.add(new TreeMap<>());
                }
            }
            String sender = span.sender();
            if (span.noReceipts()) {
                splitSenders.add(sender);
                return;
            }
            List<Interval> receiptRanges = senders.getLast().computeIfAbsent(sender, _ -> new ArrayList<>());
            if (splitSenders.remove(sender) || receiptRanges.isEmpty()) {
                receiptRanges.add(range);
            } else {
                receiptRanges.set(
                        receiptRanges.size() - 1,
                        new Interval(receiptRanges.getLast().first(), range.last()));
            }
        }

        /** Adds the parts of a span that have not ended. */
        private void add(Span span, List<Interval> left) {
            long next = span.range().first();
            for (Interval range : left) {
                splitIf(next < range.first(), span.sender());
                add(span, range);
                next = range.last() + 1;
            }
            splitIf(next <= span.range().last(), span.sender());
        }

        private void splitIf(boolean hasEnded, String sender) {
            if (hasEnded) {
                splitSenders.add(sender);
            }
        }

        /**
         * Returns true if the membership that contains {@code before} ends before {@code after}. Ranges arrive in ascending order, so each
         * membership is looked up once.
         */
        private boolean crossesMemberships(long before, long after) {
            if (Conversations.isDirect(conversation)) {
                return false;
            }
            if (membership == null || !membership.contains(before)) {
                membership = Entitlements.latest(transaction, conversation, peer, before);
            }
            return membership != null && membership.contains(before) && !membership.contains(after);
        }
    }

    /** Adds an inbox span. Spans must be added in inbox order. */
    public void add(MessageSpan span) {
        long first = span.getFirstSequence();
        conversations
                .computeIfAbsent(span.getConversation(), Passed::new)
                .spans
                .add(new Span(
                        span.getSender(), new Interval(first, first + span.getCount() - 1), span.getNoReceipts()));
    }

    /** Replaces {@link #excludeEnded} if none of the messages can have ended. */
    void includeAll() {
        conversations.values().forEach(passed -> passed.spans.forEach(span -> passed.add(span, span.range())));
    }

    /** Excludes messages that have already ended. Needs one lookup per conversation, regardless of the number of inbox rows. */
    public void excludeEnded() {
        conversations.forEach((conversation, passed) -> {
            long first = passed.spans.get(0).range().first();
            long last = passed.spans.get(passed.spans.size() - 1).range().last();
            List<UndeliveredRanges.Ending> endings =
                    UndeliveredRanges.within(transaction, conversation, peer, first, last, Integer.MAX_VALUE);
            ended.put(conversation, new Ended(endings, last));
            int from = 0;
            for (Span span : passed.spans) {
                while (from < endings.size()
                        && endings.get(from).range().last() < span.range().first()) {
                    from++;
                }
                passed.add(
                        span,
                        UndeliveredRanges.subtract(
                                span.range().first(), span.range().last(), endings.subList(from, endings.size())));
            }
        });
        conversations.values().removeIf(passed -> passed.ranges.isEmpty());
    }

    /** Raises the delivered watermarks. */
    void markDelivered() {
        conversations.forEach((conversation, passed) -> {
            long upTo = passed.ranges.get(passed.ranges.size() - 1).last();
            Marks.Step step = new Marks.Step(upTo, state.clockMs());
            if (state.entry().reached(Formats.APPLICATIONS)) {
                // The planner deletes the previous watermark, so a confirmation reads neither it nor the floor.
                Marks.DELIVERED.add(transaction, conversation, peer, step);
            } else {
                Marks.DELIVERED.raise(transaction, conversation, peer, step, oldest(conversation));
            }
        });
    }

    /** Releases the undelivered ranges that no inbox row needs any more, splitting a range that extends past this part. */
    void passEndings() {
        ended.forEach((conversation, left) -> left.endings().forEach(ending -> {
            if (ending.range().last() <= left.last()) {
                UndeliveredRanges.pass(transaction, conversation, peer, ending, oldest(conversation));
            } else {
                UndeliveredRanges.Ending passed =
                        UndeliveredRanges.split(transaction, conversation, peer, ending, left.last());
                UndeliveredRanges.pass(transaction, conversation, peer, passed, oldest(conversation));
            }
        }));
    }

    /** Ends the collected messages without delivering them. */
    public void endAs(ReceiptKind kind) {
        conversations.forEach((conversation, passed) -> {
            for (Interval range : passed.ranges) {
                UndeliveredRanges.put(transaction, conversation, peer, range, kind, state.clockMs());
                if (kind == ReceiptKind.EXPIRED) {
                    state.replies().expired(conversation, range);
                }
            }
            state.inboxes().messagesEnded(peer);
        });
    }

    /** Appends one receipt per conversation, membership and sender. An ended message in between splits the receipt. */
    public void sendReceipts(ReceiptKind kind) {
        conversations.forEach((conversation, passed) -> passed.senders.forEach(membership ->
                membership.forEach((sender, ranges) -> ranges.forEach(range -> state.inboxes()
                        .of(sender)
                        .appendReceipt(Receipts.of(state, kind, peer, conversation, range))))));
    }

    private long oldest(String conversation) {
        return state.messages().floor(conversation);
    }
}
