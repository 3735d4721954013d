package io.peerlink.server.edge.inbox;

import io.peerlink.protocol.v1.InboxItem;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.Receipt;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.InboxEntry;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import java.util.List;
import java.util.Optional;

/**
 * Reads one page of an inbox as items with their own cursors.
 *
 * <p>The inbox stores a receipt as a range that can span other senders' messages. A client without a session cannot
 * tell which of them are its own, so this class splits the range into one item per message.
 */
final class InboxPageReader {
    private static final long BODY_BYTES_MAX = 256 * 1024;
    /** The longest range that is split. A page also ends once it has split this many sequences. */
    private static final int SPLIT_MAX = 1_000;

    private final StateView view;
    private final String peer;
    private final ReceiveResponse.Builder response = ReceiveResponse.newBuilder();
    private final boolean resumes;
    private InboxCursor cursor;
    private long split;
    private long repeatedBytes;
    private boolean more;

    /** Starts after the cursor, or after the acknowledged entries if there is none. */
    InboxPageReader(StateView view, String peer, boolean receiptsOnly, Optional<InboxCursor> after) {
        this.view = view;
        this.peer = peer;
        if (after.isPresent() && !after.get().isIn(peer, view)) {
            throw InboxCursor.clusterChanged();
        }
        this.resumes = after.isPresent();
        this.cursor = after.orElseGet(() -> InboxCursor.start(peer, receiptsOnly, view.epoch()));
    }

    ReceiveResponse read(int entriesMax, boolean reportNotices) {
        InboxFilter filter = cursor.receiptsOnly() ? InboxFilter.RECEIPTS : InboxFilter.ALL;
        InboxPage page = resumes
                ? view.continueInbox(peer, cursor.sequence(), filter, entriesMax, BODY_BYTES_MAX)
                : view.readInbox(peer, 0, filter, entriesMax, BODY_BYTES_MAX);
        more = page.more();
        for (InboxEntry entry : (reportNotices ? page : page.withoutNotices()).entries()) {
            add(entry);
            if (isFull()) {
                return response.setCursor(cursor.toString()).build();
            }
        }
        if (page.upToSequence() > cursor.sequence()) {
            cursor = cursor.at(page.upToSequence(), 0);
        }
        return response.setCursor(cursor.toString()).build();
    }

    /** Returns true if the inbox has entries after a page without items, which happens when many entries were skipped. */
    boolean hasMore() {
        return more;
    }

    private boolean isFull() {
        return split >= SPLIT_MAX || repeatedBytes >= BODY_BYTES_MAX;
    }

    private void add(InboxEntry entry) {
        switch (entry) {
            case InboxEntry.MessagesEntry run -> {
                Messages messages = FrameMapper.messages(run.messages());
                Messages shared = messages.toBuilder().clearBodies().build();
                for (int i = 0; i < messages.getBodiesCount(); i++) {
                    cursor = cursor.at(run.inboxSequence() + i, messages.getSentAtMs());
                    item().setMessage(shared.toBuilder()
                            .setFirstSequence(messages.getFirstSequence() + i)
                            .addBodies(messages.getBodies(i)));
                    // Each item repeats the headers of the run, which the state's byte limit counts only once.
                    repeatedBytes += shared.getSerializedSize();
                    if (isFull()) {
                        return;
                    }
                }
            }
            case InboxEntry.ReceiptEntry receipt ->
                addReceipt(receipt.inboxSequence(), FrameMapper.receipt(receipt.receipt()));
            case InboxEntry.NoticeEntry notice -> {
                cursor = cursor.at(notice.inboxSequence(), notice.atMs());
                item().setNotice(FrameMapper.notice(notice));
            }
            case InboxEntry.GapEntry gap -> {
                cursor = cursor.at(gap.lastSequence(), 0);
                item().getGapBuilder().setFirst(gap.inboxSequence()).setLast(gap.lastSequence());
            }
        }
    }

    private void addReceipt(long inboxSequence, Receipt range) {
        if (cursor.sequence() == 0) {
            // The first page starts at the acknowledged position, which only the snapshot knows.
            cursor = cursor.at(inboxSequence - 1, 0);
        }
        List<Receipt> receipts = perMessage(range);
        for (int i = 0; i < receipts.size(); i++) {
            // A client that stops in the middle of the entry must read all of it again.
            if (i == receipts.size() - 1) {
                cursor = cursor.at(inboxSequence, range.getAtMs());
            }
            item().setReceipt(receipts.get(i));
            repeatedBytes += range.getFailure().getSerializedSize();
        }
    }

    private List<Receipt> perMessage(Receipt range) {
        long length = range.getUpToSequence() - range.getFromSequence() + 1;
        if (length == 1 || length > SPLIT_MAX) {
            return List.of(range);
        }
        split += length;
        return view.sentBy(peer, range.getConversation(), range.getFromSequence(), range.getUpToSequence())
                .filter(sequences -> !sequences.isEmpty())
                .map(sequences -> sequences.stream()
                        .map(sequence -> range.toBuilder()
                                .setFromSequence(sequence)
                                .setUpToSequence(sequence)
                                .build())
                        .toList())
                .orElse(List.of(range));
    }

    private InboxItem.Builder item() {
        return response.addItemsBuilder().setCursor(cursor.toString());
    }
}
