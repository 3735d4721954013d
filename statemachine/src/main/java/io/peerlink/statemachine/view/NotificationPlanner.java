package io.peerlink.statemachine.view;

import io.peerlink.state.v1.CursorRecord;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.NotifiedRecord;
import io.peerlink.statemachine.WebhookView;
import io.peerlink.statemachine.state.Entitlements;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.LabelIndex;
import io.peerlink.statemachine.state.Marks;
import io.peerlink.statemachine.state.Messages;
import io.peerlink.statemachine.state.StoredRun;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the next conversation to report for one peer. It is that of the oldest unconfirmed message that has not been reported. The report also covers
 * the conversation's younger messages, so that a burst causes one notification. An instance serves one call.
 */
final class NotificationPlanner {
    /** Also bounds the conversations in a {@link NotifiedRecord}. */
    private static final int SPANS_MAX = 200;

    private static final int ENTRIES_MAX = 10_000;

    /** A read mark moves no cursor, so the position is logged after this many spans that needed no report. */
    private static final int REREAD_SPANS_MAX = 16;

    private final Rows rows;
    private final MessageReader messages;
    private final Criteria criteria;
    private final String peer;
    private final SortedMap<String, Long> reported = new TreeMap<>();
    private final List<Pending> pending = new ArrayList<>();
    /** The last inbox sequence of each conversation in the entries that were read. */
    private final Map<String, Long> lastEntries = new TreeMap<>();

    private final Map<String, UnreadReplies> replies = new TreeMap<>();

    private NotifiedRecord before = NotifiedRecord.getDefaultInstance();
    private long readUpTo;
    private int spans;

    /** Consecutive unreported messages of one sender, and the inbox sequence of the first. */
    private record Pending(long inboxSequence, String conversation, String sender, Interval range) {}

    NotificationPlanner(Rows rows, MessageReader messages, Criteria criteria, String peer) {
        this.rows = rows;
        this.messages = messages;
        this.criteria = criteria;
        this.peer = peer;
    }

    WebhookView.NotifyStep plan(long nowMs) {
        CursorRecord cursor = rows.get(Tables.CURSORS, KeyCodec.name(peer));
        if (cursor == null
                || cursor.getClosed()
                || (cursor.getHead() == cursor.getConfirmed() && !criteria.untilRead())) {
            return new WebhookView.NotifyStep.Idle();
        }
        before = criteria.position();
        before.getAheadList().forEach(ahead -> reported.put(ahead.getConversation(), ahead.getUpToSequence()));
        read(
                criteria.untilRead()
                        ? beforeStored(before.getInboxSequence(), cursor.getHead())
                        : Math.max(cursor.getConfirmed(), before.getInboxSequence()),
                cursor.getHead());
        for (Pending first : List.copyOf(pending)) {
            if (criteria.held().contains(first.conversation())) {
                continue;
            }
            MessageReader.Found found =
                    messages.find(first.conversation(), first.range().first());
            if (found != null && found.run().sentAtMs() >= criteria.sinceMs()) {
                long dueMs = found.run().sentAtMs() + criteria.afterMs();
                return dueMs > nowMs
                        ? new WebhookView.NotifyStep.Wait(dueMs)
                        : report(first, found.run().sentAtMs(), nowMs);
            }
            pending.remove(first);
        }
        // A held conversation can keep the position where it is.
        boolean skips = readUpTo < cursor.getHead() || (criteria.untilRead() && spans >= REREAD_SPANS_MAX);
        return skips && (pending.isEmpty() || !position().equals(before))
                ? new WebhookView.NotifyStep.Report(Optional.empty(), position())
                : new WebhookView.NotifyStep.Idle();
    }

    static NotifiedRecord notified(Rows rows, String peer, String owner) {
        return Objects.requireNonNullElse(
                rows.get(Tables.NOTIFIED, KeyCodec.names(peer, owner)), NotifiedRecord.getDefaultInstance());
    }

    /** Advances a position past the confirmed entries that are no longer stored. */
    private long beforeStored(long after, long head) {
        long[] position = {head};
        InboxRows.walkStored(rows, peer, after + 1, head, (at, span) -> {
            position[0] = at - 1;
            return false;
        });
        return position[0];
    }

    /** Returns the parts of a range that the peer's lists of conversations and threads count as unread. */
    private List<Interval> unread(String conversation, Interval range) {
        Interval membership = Entitlements.latest(rows, conversation, peer, range.first());
        List<Interval> unread = new ArrayList<>();
        if (membership == null || membership.last() != Interval.OPEN) {
            return unread;
        }
        long readMark = Marks.READ.watermark(rows, conversation, peer);
        UnreadReplies replies =
                this.replies.computeIfAbsent(conversation, id -> new UnreadReplies(rows, messages, id, peer));
        Interval open = range.clip(Math.min(readMark, replies.readUpTo()) + 1, Interval.OPEN);
        Messages.walk(rows, conversation, open.first(), open.last(), (first, row) -> {
            MessageReader.Found found = new MessageReader.Found(conversation, first, new StoredRun(row));
            for (StoredRun.Span span : found.run().spans()) {
                Interval part = open.clip(first + span.offset(), first + span.offset() + span.count() - 1);
                // A reply is alone in its span.
                if (!span.retracted()
                        && !part.isEmpty()
                        && replies.awaitsPost(found, part.last(), readMark, criteria.threads())) {
                    unread.add(part.last() > readMark ? part.clip(readMark + 1, Interval.OPEN) : part);
                }
            }
            return true;
        });
        return unread;
    }

    private void read(long after, long head) {
        EndedMessages ended = new EndedMessages(rows, peer);
        readUpTo = after;
        InboxRows.walkStored(rows, peer, after + 1, Math.min(head, after + ENTRIES_MAX), (at, span) -> {
            readUpTo = at + InboxRows.length(span) - 1;
            if (!span.hasMessages()) {
                return true;
            }
            MessageSpan run = span.getMessages();
            String conversation = run.getConversation();
            long first = Math.max(run.getFirstSequence(), reported.getOrDefault(conversation, 0L) + 1);
            for (Interval open : ended.pending(conversation, first, run.getFirstSequence() + run.getCount() - 1)) {
                for (Interval range : criteria.untilRead() ? unread(conversation, open) : List.of(open)) {
                    pending.add(new Pending(
                            at + range.first() - run.getFirstSequence(), conversation, run.getSender(), range));
                }
            }
            lastEntries.put(conversation, readUpTo);
            return ++spans < SPANS_MAX;
        });
    }

    private WebhookView.NotifyStep report(Pending first, long sentAtMs, long nowMs) {
        String conversation = first.conversation();
        Blocks blocks = new Blocks(rows, peer);
        Predicate<Pending> isBlocked = part -> blocks.stopMessagesBy(part.sender(), conversation);
        List<Pending> all = pending.stream()
                .filter(other -> other.conversation().equals(conversation))
                .toList();
        if (isBlocked.test(first)) {
            List<Pending> blocked = all.stream().takeWhile(isBlocked).toList();
            return pass(conversation, blocked.getLast().range().last());
        }
        List<Pending> merged = all.stream().filter(isBlocked.negate()).toList();
        Pending last = merged.getLast();
        NavigableMap<Long, String> mentions = mentions(conversation, merged);
        mentions.values().removeIf(blocks::stopMentionsBy);
        Interest interest = Interest.of(rows, peer, conversation, nowMs);
        if (interest == Interest.MENTIONS
                && !mentions.isEmpty()
                && mentions.firstKey() > first.range().first()) {
            // The first mention is due later than the muted messages in front of it.
            return pass(conversation, mentions.firstKey() - 1);
        }
        pending.removeIf(other -> other.conversation().equals(conversation));
        reported.put(conversation, all.getLast().range().last());
        if (interest == Interest.NOTHING || (interest == Interest.MENTIONS && mentions.isEmpty())) {
            // The position is logged, so that the end of the mute or the suspension causes no post for these messages.
            return new WebhookView.NotifyStep.Report(Optional.empty(), position());
        }
        long count = merged.stream()
                .mapToLong(part -> part.range().last() - part.range().first() + 1)
                .sum();
        WebhookView.Unconfirmed post = interest == Interest.MENTIONS
                ? new WebhookView.Unconfirmed(
                        conversation,
                        mentions.firstKey(),
                        mentions.lastKey(),
                        mentions.size(),
                        mentions.lastEntry().getValue(),
                        sentAtMs,
                        true)
                : new WebhookView.Unconfirmed(
                        conversation,
                        first.range().first(),
                        last.range().last(),
                        count,
                        last.sender(),
                        sentAtMs,
                        !mentions.isEmpty());
        return new WebhookView.NotifyStep.Report(Optional.of(post), position());
    }

    /** Moves the position past a conversation's messages up to this sequence, without a post. */
    private WebhookView.NotifyStep pass(String conversation, long upTo) {
        pending.removeIf(other ->
                other.conversation().equals(conversation) && other.range().last() <= upTo);
        reported.put(conversation, upTo);
        return new WebhookView.NotifyStep.Report(Optional.empty(), position());
    }

    /** Returns the senders of the messages that mention the peer, by sequence. */
    private NavigableMap<Long, String> mentions(String conversation, List<Pending> parts) {
        Interval all = new Interval(
                parts.get(0).range().first(), parts.getLast().range().last());
        NavigableMap<Long, String> mentions = new TreeMap<>();
        int part = 0;
        for (long sequence : LabelIndex.find(rows, conversation, peer, all, ENTRIES_MAX)) {
            while (parts.get(part).range().last() < sequence) {
                part++;
            }
            if (parts.get(part).range().contains(sequence)) {
                mentions.put(sequence, parts.get(part).sender());
            }
        }
        return mentions;
    }

    /** Returns the position before the first message that remains to be reported. */
    private NotifiedRecord position() {
        long upTo = pending.isEmpty() ? readUpTo : pending.get(0).inboxSequence() - 1;
        NotifiedRecord.Builder position = before.toBuilder().clearAhead().setInboxSequence(upTo);
        reported.forEach((conversation, sequence) -> {
            if (lastEntries.getOrDefault(conversation, 0L) > upTo) {
                position.addAheadBuilder().setConversation(conversation).setUpToSequence(sequence);
            }
        });
        return position.build();
    }
}
