package io.peerlink.client.inbox;

import io.peerlink.client.DeliveryGap;
import io.peerlink.client.MessageId;
import io.peerlink.client.Notice;
import io.peerlink.client.Receipt;
import io.peerlink.client.encryption.Opened;
import io.peerlink.client.encryption.Opener;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.ReceiptKind;
import java.time.Instant;
import java.util.Optional;

/** One message, receipt, notice or gap in the inbox. Mutable fields are guarded by the inbox. */
final class InboxEntry {
    private final Delivery delivery;
    /** The zero-based offset of the message in its delivery. */
    private final int offset;

    /** The cursor after this entry and all earlier ones are confirmed. It also covers any following sequences that the router skipped. */
    private long confirmTo;

    private boolean confirmed;
    private boolean ended;
    private boolean decided;
    private boolean rejected;
    private boolean awaitedRequests;
    private int attempts;

    InboxEntry(Delivery delivery, int offset) {
        this.delivery = delivery;
        this.offset = offset;
        this.confirmTo = sequence();
    }

    /** Returns the number of entries in a delivery: one per message, or one for a receipt or a gap. */
    static int length(Delivery delivery) {
        return delivery.hasMessages() ? delivery.getMessages().getBodiesCount() : 1;
    }

    /** Returns true if the delivery is safe to pass to the application. */
    static boolean isWellFormed(Delivery delivery) {
        return !delivery.hasMessages() || MessageForm.isWellFormed(delivery.getMessages());
    }

    boolean isMessage() {
        return delivery.hasMessages();
    }

    /** Returns the run that contains this message. */
    Messages messages() {
        return delivery.getMessages();
    }

    /** Returns the message's sequence in its conversation. */
    long messageSequence() {
        return messages().getFirstSequence() + offset;
    }

    int bodyBytes() {
        return isMessage() ? messages().getBodies(offset).size() : 0;
    }

    /** Returns the timestamp of the message, receipt or notice, or 0 for a gap. */
    long atMs() {
        if (delivery.hasNotice()) {
            return delivery.getNotice().getAtMs();
        }
        return isMessage() ? messages().getSentAtMs() : delivery.getReceipt().getAtMs();
    }

    /** Returns true if the router reported the message as ended, for example as EXPIRED or CANCELLED. */
    boolean hasEnded() {
        return ended;
    }

    void end() {
        ended = true;
    }

    Optional<DeliveryGap> gap() {
        return delivery.hasGap()
                ? Optional.of(new DeliveryGap(
                        delivery.getGap().getFirst(), delivery.getGap().getLast()))
                : Optional.empty();
    }

    /** Converts this entry to a notice. Returns empty for a kind that this version does not know. */
    Optional<Notice> notice() {
        var notice = delivery.getNotice();
        Instant at = Instant.ofEpochMilli(notice.getAtMs());
        if (notice.hasRetraction()) {
            var range = notice.getRetraction();
            return Optional.of(new Notice.Retracted(
                    notice.getConversation(), range.getSender(), range.getFromSequence(), range.getUpToSequence(), at));
        }
        var release = notice.getRelease();
        if (release.hasError()) {
            return Optional.of(new Notice.ScheduleFailed(
                    release.getSchedule(), notice.getConversation(), Failures.exception(release.getError()), at));
        }
        return MessageId.isLegal(notice.getConversation(), release.getSequence())
                ? Optional.of(new Notice.ScheduleSent(
                        release.getSchedule(), new MessageId(notice.getConversation(), release.getSequence()), at))
                : Optional.empty();
    }

    Opened opened(Opener opener) {
        return opener.open(messages(), offset, Opener.Source.DELIVERY);
    }

    /** Returns the inbox sequence. */
    final long sequence() {
        return delivery.getInboxSequence() + offset;
    }

    long confirmTo() {
        return confirmTo;
    }

    void coverUpTo(long inboxSequence) {
        confirmTo = Math.max(confirmTo, inboxSequence);
    }

    void coverAtMost(long inboxSequence) {
        confirmTo = Math.min(confirmTo, inboxSequence);
    }

    boolean confirmed() {
        return confirmed;
    }

    void confirm() {
        confirmed = true;
    }

    /** Records that the message is acknowledged or rejected. Returns false if that was already decided. */
    boolean decide(boolean reject) {
        if (decided || confirmed) {
            return false;
        }
        decided = true;
        rejected = reject;
        return true;
    }

    boolean isRejected() {
        return rejected;
    }

    /** Returns true on the first call only. */
    boolean beginAwaitingRequests() {
        boolean first = !awaitedRequests;
        awaitedRequests = true;
        return first;
    }

    int attempts() {
        return attempts;
    }

    void countAttempt() {
        attempts++;
    }

    /** Converts this entry to a receipt. Returns empty for a kind that this version does not know. */
    Optional<Receipt> receipt() {
        var receipt = delivery.getReceipt();
        Receipt.Kind kind = switch (receipt.getKind()) {
            case DELIVERED -> Receipt.Kind.DELIVERED;
            case READ -> Receipt.Kind.READ;
            case LEFT -> Receipt.Kind.LEFT;
            case EXPIRED -> receipt.getCancelled() ? Receipt.Kind.CANCELLED : Receipt.Kind.EXPIRED;
            case FAILED -> Receipt.Kind.FAILED;
            case RECEIPT_KIND_UNSPECIFIED, UNRECOGNIZED -> null;
        };
        return Optional.ofNullable(kind)
                .map(known -> new Receipt(
                        known,
                        receipt.getPeer(),
                        receipt.getConversation(),
                        receipt.getFromSequence(),
                        receipt.getUpToSequence(),
                        Instant.ofEpochMilli(receipt.getAtMs()),
                        receipt.getKind() == ReceiptKind.FAILED
                                ? Optional.of(Failures.of(receipt.getFailure()))
                                : Optional.empty(),
                        receipt.getJob()));
    }
}
