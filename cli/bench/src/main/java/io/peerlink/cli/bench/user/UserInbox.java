package io.peerlink.cli.bench.user;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Credit;
import io.peerlink.protocol.v1.CursorAck;
import io.peerlink.protocol.v1.Deliveries;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.InboxPosition;
import io.peerlink.protocol.v1.Subscribe;

/** A user's subscription. It confirms each frame of messages and receipts at once, and resumes on each new stream. */
final class UserInbox {
    private static final int CREDIT = 1_000;
    private static final int CREDIT_BYTES = 8 << 20;

    private final UserEvents events;
    private boolean started;
    private long handled;
    private long confirmed;
    private InboxPosition lastReceived = InboxPosition.getDefaultInstance();

    UserInbox(UserEvents events) {
        this.events = events;
    }

    void subscribe(Transport.Link link, Attached attached) {
        confirmed = attached.getCursor();
        long after = Math.min(handled, Math.max(confirmed, lastReceived.getInboxSequence()));
        Subscribe.Builder subscribe = Subscribe.newBuilder()
                .setCredit(CREDIT)
                .setCreditBytes(CREDIT_BYTES)
                .setAfterInboxSequence(after)
                .setResume(started)
                .setReportGaps(true)
                .setReportEndedAfter(after)
                .setReportFailures(true)
                .setReportNotices(true);
        if (lastReceived.getInboxSequence() > 0) {
            subscribe.setLastReceived(lastReceived);
        }
        started = true;
        link.send(ClientFrame.newBuilder().setSubscribe(subscribe).build());
        confirm(link, after);
    }

    void receive(Transport.Link link, Deliveries frame) {
        int count = 0;
        long bytes = 0;
        for (Delivery delivery : frame.getDeliveriesList()) {
            long sequence = delivery.getInboxSequence();
            for (ByteString body : delivery.getMessages().getBodiesList()) {
                if (advance(sequence++, delivery.getMessages().getSentAtMs())) {
                    events.received(UserOutbox.messageOf(body));
                }
                bytes += body.size();
            }
            if (delivery.hasReceipt()) {
                advance(sequence, delivery.getReceipt().getAtMs());
            }
            count += Math.max(1, delivery.getMessages().getBodiesCount());
        }
        handled = Math.max(handled, frame.getUpToInboxSequence());
        confirm(link, frame.getUpToInboxSequence());
        if (count > 0) {
            link.send(ClientFrame.newBuilder()
                    .setCredit(Credit.newBuilder().setDeliveries(count).setBytes(bytes))
                    .build());
        }
    }

    /** Returns false for an entry that was already handled. */
    private boolean advance(long sequence, long atMs) {
        if (sequence <= handled) {
            return false;
        }
        handled = sequence;
        lastReceived = InboxPosition.newBuilder()
                .setInboxSequence(sequence)
                .setAtMs(atMs)
                .build();
        return true;
    }

    private void confirm(Transport.Link link, long sequence) {
        if (sequence > confirmed) {
            confirmed = sequence;
            link.send(ClientFrame.newBuilder()
                    .setCursorAck(CursorAck.newBuilder().setInboxSequence(sequence))
                    .build());
        }
    }
}
