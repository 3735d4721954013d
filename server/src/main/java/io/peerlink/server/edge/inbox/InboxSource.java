package io.peerlink.server.edge.inbox;

import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.statemachine.StateView;
import java.util.Optional;

/** The source of a {@code Receive} call: the next items of an inbox. */
final class InboxSource implements LongPoll.Source<ReceiveResponse> {
    private final String peer;
    private final boolean receiptsOnly;
    private final boolean reportNotices;
    private final int entriesMax;
    private volatile Optional<InboxCursor> after;
    private volatile boolean more;

    InboxSource(String peer, Optional<InboxCursor> after, boolean receiptsOnly, boolean reportNotices, int entriesMax) {
        this.reportNotices = reportNotices;
        this.peer = peer;
        this.after = after;
        this.receiptsOnly = receiptsOnly;
        this.entriesMax = entriesMax;
    }

    @Override
    public String subject() {
        return peer;
    }

    @Override
    public boolean endsLinearizably() {
        return false;
    }

    @Override
    public ReceiveResponse read(StateView view) {
        InboxPageReader reader = new InboxPageReader(view, peer, receiptsOnly, after);
        ReceiveResponse page = reader.read(entriesMax, reportNotices);
        more = reader.hasMore();
        after = Optional.of(InboxCursor.parse(peer, page.getCursor()));
        return page;
    }

    @Override
    public boolean isAnswer(ReceiveResponse page) {
        return page.getItemsCount() > 0;
    }

    @Override
    public boolean hasMore() {
        return more;
    }
}
