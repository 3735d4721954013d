package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.LabelRecord;
import io.peerlink.state.v1.ReceiptKind;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.UndeliveredRanges;
import io.peerlink.statemachine.state.UndeliveredRanges.Ending;
import io.peerlink.statemachine.store.Rows;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Counts a peer's unread messages and mentions in one conversation, with bounded work. The last sender's streak is counted from the conversation's
 * record, and only the messages before it are read. An instance serves one call.
 */
final class UnreadCounter {
    private static final int ENDINGS_MAX = 200;
    private static final int MENTIONS_MAX = 1_000;
    private static final int MENTION_BYTES = 256;
    /** The fixed cost of reading a row, in addition to its size. */
    private static final int ROW_BYTES = 4 * 1024;
    /** About 250 small rows. */
    private static final long COST_MAX = 1024 * 1024;

    /** The cost up to which it reads the senders of mentions, for a peer that blocks someone or counts no replies. */
    private static final long SENDERS_COST_MAX = 8 * COST_MAX;

    private final Rows rows;
    private final MessageReader messages;
    private final String conversation;
    private final String peer;
    private final boolean withoutReplies;
    private List<Ending> endings = List.of();
    private long unread;
    private long firstUnread = Interval.OPEN;
    private long mentions;
    private long cost;
    private boolean isMinimum;

    UnreadCounter(Rows rows, MessageReader messages, String conversation, String peer, boolean withoutReplies) {
        this.withoutReplies = withoutReplies;
        this.rows = rows;
        this.messages = messages;
        this.conversation = conversation;
        this.peer = peer;
    }

    long unread() {
        return unread;
    }

    /** Returns the sequence of the first message that counts as unread, or 0. */
    long firstUnread() {
        return unread == 0 ? 0 : firstUnread;
    }

    long mentions() {
        return mentions;
    }

    boolean isMinimum() {
        return isMinimum;
    }

    /** Returns the cost in bytes read. */
    long cost() {
        return cost;
    }

    /** Retracted messages do not count. Neither do those that have ended, unless the ending {@linkplain Ending#leavesUnread leaves them unread}. */
    void count(ConversationRecord record, Interval range) {
        if (range.isEmpty()) {
            return;
        }
        endings = UndeliveredRanges.within(rows, conversation, peer, range.first(), range.last(), ENDINGS_MAX);
        isMinimum = endings.size() == ENDINGS_MAX;
        long last = isMinimum ? endings.get(ENDINGS_MAX - 1).range().last() : range.last();
        List<Interval> parts = UndeliveredRanges.subtract(
                range.first(),
                last,
                endings.stream()
                        .filter(ending -> ending.kind() != ReceiptKind.EXPIRED)
                        .toList());
        // The streak may include replies and expired messages.
        long streakAfter = withoutReplies || hasExpiries() ? record.getLastSequence() : record.getStreakAfter();
        for (Interval open : parts) {
            if (Entitlements.receivesFrom(conversation, record.getLastSender(), peer)) {
                add(open.clip(streakAfter + 1, Interval.OPEN));
            }
            countStored(open.clip(1, streakAfter));
        }
        if (cost >= COST_MAX) {
            // The count runs backwards, so it has not reached the oldest messages.
            findFirst(parts);
        }
        if (unread > 0 || isMinimum) {
            List<Long> found = LabelIndex.find(rows, conversation, peer, range.clip(1, last), MENTIONS_MAX);
            isMinimum |= found.size() == MENTIONS_MAX;
            cost += (long) MENTION_BYTES * found.size();
            countMentions(found.stream()
                    .filter(sequence -> parts.stream().anyMatch(part -> part.contains(sequence)))
                    .toList());
            unread = Math.max(unread, mentions);
        }
    }

    private boolean hasExpiries() {
        return endings.stream().anyMatch(ending -> ending.kind() == ReceiptKind.EXPIRED);
    }

    private void countMentions(List<Long> sequences) {
        if (sequences.isEmpty()) {
            return;
        }
        Blocks blocks = new Blocks(rows, peer);
        if (blocks.isEmpty() && !withoutReplies && !hasExpiries()) {
            firstUnread = Math.min(firstUnread, sequences.get(0));
            mentions = sequences.size();
            return;
        }
        long lastRun = 0;
        for (long sequence : sequences) {
            if (cost >= SENDERS_COST_MAX) {
                isMinimum = true;
                return;
            }
            MessageReader.Found found = Objects.requireNonNull(messages.find(conversation, sequence));
            cost += found.first() == lastRun ? 0 : ROW_BYTES + found.run().bytes();
            lastRun = found.first();
            if (!blocks.stopMentionsBy(found.sender(sequence))
                    && !omits(found.labels(sequence))
                    && !found.hasEnded(sequence, endings)) {
                firstUnread = Math.min(firstUnread, sequence);
                mentions++;
            }
        }
    }

    /** If its budget ends first, the result is the message at which it stopped, because no earlier one is unread. */
    private void findFirst(List<Interval> parts) {
        long costMax = cost + COST_MAX;
        for (Interval part : parts) {
            Interval open = part.clip(1, firstUnread - 1);
            if (open.isEmpty() || cost >= costMax) {
                return;
            }
            Messages.walk(rows, conversation, open.first(), open.last(), (first, row) -> {
                StoredRun run = new StoredRun(row);
                cost += ROW_BYTES + run.bytes();
                Optional<Interval> found = unreadIn(run, first, open).findFirst();
                if (found.isPresent() || cost >= costMax) {
                    unread += found.isPresent() && unread == 0 ? 1 : 0;
                    firstUnread = found.map(Interval::first).orElse(Math.min(firstUnread, first + run.length()));
                    return false;
                }
                return true;
            });
        }
    }

    private Stream<Interval> unreadIn(StoredRun run, long first, Interval range) {
        return run.spans().stream()
                .filter(span -> !span.retracted() && Entitlements.receivesFrom(conversation, span.sender(), peer))
                .filter(span -> !omits(run.labels(span.offset())))
                .flatMap(span -> withoutEnded(
                        run, span, range.clip(first + span.offset(), first + span.offset() + span.count() - 1)))
                .filter(part -> !part.isEmpty());
    }

    private Stream<Interval> withoutEnded(StoredRun run, StoredRun.Span span, Interval part) {
        List<Ending> ended = endings.stream()
                .filter(ending -> !ending.leavesUnread(run, span.offset()))
                .toList();
        return UndeliveredRanges.subtract(part.first(), part.last(), ended).stream();
    }

    private boolean omits(LabelRecord labels) {
        return withoutReplies && labels.getThread() != 0;
    }

    private void countStored(Interval range) {
        for (long sequence = range.last(); sequence >= range.first(); ) {
            if (cost >= COST_MAX) {
                isMinimum = true;
                return;
            }
            MessageReader.Found found = messages.floor(conversation, sequence);
            if (found == null) {
                return;
            }
            unreadIn(found.run(), found.first(), range).forEach(this::add);
            cost += ROW_BYTES + found.run().bytes();
            sequence = found.first() - 1;
        }
    }

    private void add(Interval part) {
        if (!part.isEmpty()) {
            firstUnread = Math.min(firstUnread, part.first());
            unread += part.last() - part.first() + 1;
        }
    }
}
