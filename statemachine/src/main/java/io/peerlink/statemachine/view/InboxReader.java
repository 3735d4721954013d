package io.peerlink.statemachine.view;

import io.peerlink.state.v1.CursorRecord;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.NoticeEntry;
import io.peerlink.state.v1.ReceiptEntry;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.StateView.ReceiptView;
import io.peerlink.statemachine.state.InboxRows;
import io.peerlink.statemachine.state.Interval;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads one page of an inbox. An instance serves one call. */
final class InboxReader {
    /** The maximum number of entries that one call skips, so that a long run of ended or filtered entries cannot occupy a thread. */
    private static final int SKIPPED_MAX = 10_000;

    private final Rows rows;
    private final MessageReader messages;
    private final EndedMessages ended;
    private final String peer;

    private final List<InboxEntry> entries = new ArrayList<>();
    private int deliveries;
    private long bytes;
    private long skipped;
    private long upTo;
    private long confirmed;

    InboxReader(Rows rows, MessageReader messages, String peer) {
        this.rows = rows;
        this.messages = messages;
        this.ended = new EndedMessages(rows, peer);
        this.peer = peer;
    }

    /**
     * The start of a page, and the entries that it includes.
     *
     * @param skipsConfirmed whether to start after the confirmed cursor for this filter if it is above {@code afterSequence}
     */
    record Start(long afterSequence, InboxFilter filter, boolean skipsConfirmed) {
        long after(CursorRecord cursor) {
            long confirmed =
                    Math.max(cursor.getConfirmed(), filter == InboxFilter.RECEIPTS ? cursor.getReceiptsConfirmed() : 0);
            return skipsConfirmed ? Math.max(afterSequence, confirmed) : afterSequence;
        }
    }

    /** Returns true if the changes of the latest entries contain the whole inbox from the start position to the head. */
    static boolean isAllIn(Rows changed, String peer, Start start) {
        var cursor = changed.get(Tables.CURSORS, KeyCodec.name(peer));
        if (cursor == null) {
            return false;
        }
        long next = start.after(cursor) + 1;
        byte[] prefix = KeyCodec.prefix(peer);
        if (next > cursor.getHead()) {
            return true;
        }
        // All later inbox rows, their messages and their endings come from the same entry or from later ones.
        // That does not hold for a rewritten row, which is older than its change.
        var row = changed.floor(Tables.INBOX, prefix, KeyCodec.append(prefix, next));
        return row != null && !row.value().getRewritten();
    }

    InboxPage read(Start start, int deliveriesMax, long bytesMax) {
        InboxFilter filter = start.filter();
        var cursor = rows.get(Tables.CURSORS, KeyCodec.name(peer));
        if (cursor == null) {
            return new InboxPage(List.of(), 0, false);
        }
        confirmed = cursor.getConfirmed();
        upTo = start.after(cursor);
        if (upTo >= cursor.getHead()) {
            return new InboxPage(List.of(), cursor.getHead(), false);
        }
        InboxRows.SpanVisitor visitor = (first, span) -> {
            addGapUpTo(first - 1);
            if (isFull(deliveriesMax, bytesMax)) {
                return false;
            }
            if (filter == InboxFilter.RECEIPTS && span.getNotice().hasRetraction()) {
                skipped++;
                upTo = first;
            } else if (!span.hasMessages()) {
                entries.add(
                        span.hasNotice()
                                ? notice(first, span.getNotice())
                                : new InboxEntry.ReceiptEntry(first, receipt(span.getReceipt())));
                deliveries++;
                upTo = first;
            } else if (filter == InboxFilter.ALL) {
                addMessages(first, span.getMessages(), deliveriesMax, bytesMax);
            } else {
                skipped++;
                upTo = first + InboxRows.length(span) - 1;
            }
            return !isFull(deliveriesMax, bytesMax);
        };
        if (upTo >= confirmed) {
            InboxRows.walk(rows, peer, upTo + 1, cursor.getHead(), visitor);
        } else {
            InboxRows.walkStored(rows, peer, upTo + 1, cursor.getHead(), visitor);
            if (!isFull(deliveriesMax, bytesMax)) {
                addGapUpTo(confirmed);
            }
        }
        return new InboxPage(List.copyOf(entries), upTo, upTo < cursor.getHead());
    }

    /** Reports the entries between the page's end and {@code last}, if there are any, as missing. */
    private void addGapUpTo(long last) {
        if (last <= upTo) {
            return;
        }
        if (last > confirmed) {
            throw new IllegalStateException("inbox of " + peer + " lacks unconfirmed entry " + last);
        }
        int newest = entries.size() - 1;
        if (newest >= 0 && entries.get(newest) instanceof InboxEntry.GapEntry gap && gap.lastSequence() == upTo) {
            entries.set(newest, new InboxEntry.GapEntry(gap.inboxSequence(), last));
            skipped++;
        } else {
            entries.add(new InboxEntry.GapEntry(upTo + 1, last));
            deliveries++;
        }
        upTo = last;
    }

    private boolean isFull(int deliveriesMax, long bytesMax) {
        return deliveries >= deliveriesMax || bytes >= bytesMax || skipped >= SKIPPED_MAX;
    }

    private void addMessages(long firstInbox, MessageSpan span, int deliveriesMax, long bytesMax) {
        long first = span.getFirstSequence();
        long last = first + span.getCount() - 1;
        // Clip the range to the entries that this page can reach, which bounds the cost of the call.
        last = Math.min(last, first + deliveriesMax + SKIPPED_MAX);
        long next = first;
        for (Interval pending : ended.pending(span.getConversation(), first, last)) {
            skipped += pending.first() - next;
            // Advance past the skipped messages even if the page ends here, or the next page would skip them again.
            upTo = firstInbox + (pending.first() - first) - 1;
            next = pending.last() + 1;
            for (long sequence = pending.first(); sequence <= pending.last(); ) {
                if (isFull(deliveriesMax, bytesMax)) {
                    return;
                }
                long messagesMax = Math.min(pending.last() - sequence + 1, deliveriesMax - deliveries);
                var found = messages.find(span.getConversation(), sequence);
                if (found == null) {
                    // Trimming or an erasure deleted it, so it was confirmed.
                    addGapUpTo(firstInbox + (sequence - first));
                    sequence++;
                    continue;
                }
                MessagesView batch = Departure.visible(rows, peer, found.view(sequence, messagesMax, bytesMax - bytes));
                entries.add(new InboxEntry.MessagesEntry(firstInbox + (sequence - first), batch));
                deliveries += batch.bodies().size();
                bytes += batch.bodyBytes() + batch.metadata().size();
                sequence += batch.bodies().size();
                upTo = firstInbox + (sequence - first) - 1;
            }
        }
        skipped += last + 1 - next;
        upTo = firstInbox + (last - first);
    }

    private static InboxEntry notice(long inboxSequence, NoticeEntry stored) {
        NoticeEntry.Retraction retraction = stored.getRetraction();
        NoticeEntry.Release release = stored.getRelease();
        return new InboxEntry.NoticeEntry(
                inboxSequence,
                stored.getConversation(),
                stored.getAtMs(),
                stored.hasRetraction()
                        ? new StateView.Notice.Retracted(
                                retraction.getSender(), retraction.getFromSequence(), retraction.getUpToSequence())
                        : new StateView.Notice.Released(
                                release.getSchedule(), release.getSequence(), Rejection.of(release.getRejection())));
    }

    static ReceiptView receipt(ReceiptEntry receipt) {
        return new ReceiptView(
                StatusReader.state(receipt.getKind()),
                receipt.getPeer(),
                receipt.getConversation(),
                receipt.getFromSequence(),
                receipt.getUpToSequence(),
                receipt.getAtMs(),
                receipt.hasFailure() ? Optional.of(StatusReader.failure(receipt.getFailure())) : Optional.empty(),
                receipt.getJob());
    }
}
