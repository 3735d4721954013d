package io.peerlink.statemachine.state;

import io.peerlink.state.v1.CursorRecord;
import io.peerlink.state.v1.InboxRun;
import io.peerlink.state.v1.InboxSpan;
import io.peerlink.state.v1.MessageSpan;
import io.peerlink.state.v1.NoticeEntry;
import io.peerlink.state.v1.ReceiptEntry;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Transaction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One peer's inbox while an entry is applied. Appended entries accumulate in an open run, which {@link #seal} writes as a row. Apply thread
 * only. Invariants: {@code confirmed <= head}, and inbox sequences have no gaps.
 */
public final class OpenInbox {
    /** Behind this many unconfirmed entries, a row would leave the cache before its confirmation. */
    private static final int BACKLOG_ENTRIES = 128;

    private final String peer;
    private final long storedHead;
    private final long storedConfirmed;
    private long head;
    private long confirmed;
    private long receiptsConfirmed;
    private long waitingBytes;
    private long editedBytes;
    private final boolean countsReceipts;
    private long waitingReceipts;
    private boolean expiryScheduled;
    private boolean closed;
    /** True if a field of the record other than the head and the cursor has changed. */
    private boolean changed;

    private final boolean countsGroups;
    private long waitingGroupMessages;
    private long waitingGroupBytes;
    private long listPosition;
    private int listBucketSize;

    /** No entry at or above this sequence has ended. It is 0 before log format 14. */
    private long endingsBelow;

    private InboxRun.@Nullable Builder run;
    private long runFirst;

    // The span being extended; count is 0 if there is none. Plain fields avoid allocations on the fan-out path.
    private String conversation = "";
    private String sender = "";
    private long first;
    private int count;
    private long bytes;
    private boolean noReceipts;
    private boolean charged;

    OpenInbox(String peer, CursorRecord stored, EntryState.Entry entry) {
        this.countsReceipts = entry.supports(Formats.TOKENS_AND_HEADERS);
        this.countsGroups = entry.reached(Formats.QUEUES_AND_CHAT);
        this.waitingGroupMessages = stored.getWaitingGroupMessages();
        this.waitingGroupBytes = stored.getWaitingGroupBytes();
        this.listPosition = stored.getListPosition();
        this.listBucketSize = stored.getListBucketSize();
        this.waitingReceipts = stored.getWaitingReceipts();
        this.expiryScheduled = stored.getReceiptExpiryScheduled();
        this.endingsBelow = entry.reached(Formats.APPLICATIONS) && stored.getEndingsBelow() == 0
                ? stored.getHead() + 1
                : stored.getEndingsBelow();
        this.peer = peer;
        this.closed = stored.getClosed();
        this.head = stored.getHead();
        this.confirmed = stored.getConfirmed();
        this.receiptsConfirmed = stored.getReceiptsConfirmed();
        this.waitingBytes = stored.getWaitingBytes();
        this.editedBytes = stored.getEditedBytes();
        this.storedHead = head;
        this.storedConfirmed = confirmed;
    }

    public String peer() {
        return peer;
    }

    public long head() {
        return head;
    }

    public long confirmed() {
        return confirmed;
    }

    /** Records that a reader of receipts only has acknowledged up to this sequence. */
    public void confirmReceipts(long upTo) {
        if (upTo > Math.max(confirmed, receiptsConfirmed)) {
            receiptsConfirmed = upTo;
            changed = true;
        }
    }

    /** Counts the bytes that an edit added to a pending direct message. A negative amount releases them. */
    void addEditedBytes(long amount) {
        editedBytes += amount;
        waitingBytes += amount;
        changed = true;
    }

    /** Returns the body bytes of {@link #waitingMessages}. */
    public long waitingBytes() {
        return waitingBytes - waitingGroupBytes;
    }

    /** Returns the unconfirmed messages that count towards the inbox limit, including those that have ended. */
    public long waitingMessages() {
        return head - confirmed - waitingReceipts - waitingGroupMessages;
    }

    /** Returns false if no unconfirmed message has ended. */
    public boolean mayHaveEnded() {
        return endingsBelow == 0 || confirmed + 1 < endingsBelow;
    }

    void messagesEnded() {
        changed |= endingsBelow != head + 1;
        endingsBelow = head + 1;
    }

    long listPosition() {
        return listPosition;
    }

    int listBucketSize() {
        return listBucketSize;
    }

    void setListFront(long position, int bucketSize) {
        listBucketSize = bucketSize;
        listPosition = position;
        changed = true;
    }

    /** Records that the task which expires receipts has finished. The next receipt schedules a new one. */
    public void receiptExpiryFinished() {
        expiryScheduled = false;
        changed = true;
    }

    boolean hasGrown() {
        return head != storedHead;
    }

    boolean hasMoved() {
        return confirmed != storedConfirmed;
    }

    /** How messages count towards the inbox's limits. */
    public enum Accounting {
        /** The messages count towards the limits. */
        DIRECT,
        /** The messages count towards the limits and towards their sender's share. */
        CHARGED,
        /** The messages do not count, so that a group cannot lock out direct messages. */
        GROUP
    }

    /**
     * Appends pointers to consecutive messages.
     *
     * @return true if they extended the previous span, which needs no additional memory
     */
    public boolean appendMessages(
            String inConversation,
            String bySender,
            long firstSequence,
            int messages,
            long bodyBytes,
            boolean withoutReceipts,
            Accounting accounting) {
        boolean isCharged = accounting == Accounting.CHARGED;
        boolean extendsSpan = count > 0
                && firstSequence == first + count
                && inConversation.equals(conversation)
                && bySender.equals(sender)
                && withoutReceipts == noReceipts
                && isCharged == charged;
        if (extendsSpan) {
            count += messages;
            bytes += bodyBytes;
        } else {
            endSpan();
            startRun();
            conversation = inConversation;
            sender = bySender;
            first = firstSequence;
            count = messages;
            bytes = bodyBytes;
            noReceipts = withoutReceipts;
            charged = isCharged;
        }
        head += messages;
        waitingBytes += bodyBytes;
        if (countsGroups && accounting == Accounting.GROUP) {
            waitingGroupMessages += messages;
            waitingGroupBytes += bodyBytes;
        }
        return extendsSpan;
    }

    public void appendReceipt(ReceiptEntry receipt) {
        append(InboxSpan.newBuilder().setReceipt(receipt));
    }

    public void appendNotice(NoticeEntry.Builder notice) {
        append(InboxSpan.newBuilder().setNotice(notice));
    }

    /** Discards all later receipts and notices, because the peer is erased. */
    public void close() {
        closed = true;
        changed = true;
    }

    private void append(InboxSpan.Builder receiptOrNotice) {
        if (closed) {
            return;
        }
        endSpan();
        startRun().addSpans(receiptOrNotice);
        head++;
        waitingReceipts += countsReceipts ? 1 : 0;
    }

    /** Writes the appended entries as a row, so that they can be read. */
    void seal(Transaction transaction) {
        endSpan();
        InboxRun.Builder sealed = run;
        if (sealed != null) {
            byte[] key = KeyCodec.numbered(peer, runFirst);
            if (runFirst - confirmed > BACKLOG_ENTRIES) {
                transaction.insertCold(Tables.INBOX, key, sealed.build());
            } else {
                transaction.insert(Tables.INBOX, key, sealed.build());
            }
            run = null;
        }
    }

    /**
     * Advances the confirmed cursor. The run must be sealed.
     *
     * @param passed receives each confirmed span, clipped to the confirmed range
     * @param passedRows receives the first inbox sequence of each row that is now fully confirmed, in ascending order
     */
    public void confirm(Transaction transaction, long upTo, Consumer<InboxSpan> passed, LongConsumer passedRows) {
        long from = confirmed + 1;
        InboxRows.walkRows(transaction, peer, from, upTo, (rowFirst, row) -> {
            InboxRows.walkSpans(rowFirst, row, from, upTo, (first, span) -> {
                waitingBytes -= span.getMessages().getBytes();
                // Receipts that predate this counter are confirmed first, so the count may be too low until the inbox
                // drains.
                waitingReceipts -= !span.hasMessages() && waitingReceipts > 0 ? 1 : 0;
                if (span.hasMessages()) {
                    release(transaction, span.getMessages());
                }
                passed.accept(span);
                return true;
            });
            if (rowFirst + InboxRows.length(row) - 1 <= upTo) {
                passedRows.accept(rowFirst);
            }
            return true;
        });
        confirmed = upTo;
    }

    private void release(Transaction transaction, MessageSpan span) {
        if (editedBytes > 0 && Conversations.isDirect(span.getConversation())) {
            EditCharges.release(transaction, this, span);
        }
        if (span.getCharged()) {
            InboxShares.add(transaction, peer, span.getSender(), -span.getCount(), -span.getBytes());
        } else if (!Conversations.isDirect(span.getConversation())) {
            // As with receipts, the counts may be too low until the entries that predate them are confirmed.
            waitingGroupMessages = Math.max(0, waitingGroupMessages - span.getCount());
            waitingGroupBytes = Math.max(0, waitingGroupBytes - span.getBytes());
        }
    }

    void store(Transaction transaction, TaskQueue tasks, long clockMs) {
        seal(transaction);
        if (waitingReceipts > 0 && !expiryScheduled) {
            tasks.put(new DueTask(DueTask.Type.RECEIPTS, clockMs, peer, 0));
            expiryScheduled = true;
            changed = true;
        }
        if (hasGrown() || hasMoved() || changed) {
            transaction.put(
                    Tables.CURSORS,
                    KeyCodec.name(peer),
                    CursorRecord.newBuilder()
                            .setConfirmed(confirmed)
                            .setHead(head)
                            .setWaitingBytes(waitingBytes)
                            .setWaitingReceipts(waitingReceipts)
                            .setReceiptExpiryScheduled(expiryScheduled)
                            .setWaitingGroupMessages(waitingGroupMessages)
                            .setWaitingGroupBytes(waitingGroupBytes)
                            .setListPosition(listPosition)
                            .setListBucketSize(listBucketSize)
                            .setEndingsBelow(endingsBelow)
                            .setClosed(closed)
                            .setReceiptsConfirmed(receiptsConfirmed > confirmed ? receiptsConfirmed : 0)
                            .setEditedBytes(editedBytes)
                            .build());
        }
    }

    // Returns the open run, starting one if necessary. Must be called before the head is incremented.
    private InboxRun.Builder startRun() {
        InboxRun.Builder open = run;
        if (open == null) {
            open = InboxRun.newBuilder();
            run = open;
            runFirst = head + 1;
        }
        return open;
    }

    private void endSpan() {
        InboxRun.Builder open = run;
        if (count > 0 && open != null) {
            open.addSpans(InboxSpan.newBuilder()
                    .setMessages(MessageSpan.newBuilder()
                            .setConversation(conversation)
                            .setSender(sender)
                            .setFirstSequence(first)
                            .setCount(count)
                            .setBytes(bytes)
                            .setNoReceipts(noReceipts)
                            .setCharged(charged)));
            count = 0;
        }
    }
}
