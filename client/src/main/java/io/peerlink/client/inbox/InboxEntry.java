package io.peerlink.client.inbox;

import io.peerlink.client.DeliveryGap;
import io.peerlink.client.Receipt;
import io.peerlink.client.encryption.Opened;
import io.peerlink.client.encryption.Opener;
import io.peerlink.protocol.v1.Delivery;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.ReceiptKind;
import java.time.Instant;
import java.util.Optional;

/** One message, receipt or gap on its way through the inbox. Mutable fields are guarded by the inbox. */
final class InboxEntry {
    private final Delivery delivery;
    /** Among the messages of the delivery, from 0. */
    private final int place;

    /** The cursor once this entry and all before it are confirmed: past what needs no delivery behind it. */
    private long confirmTo;

    private boolean confirmed;
    private boolean ended;
    private boolean decided;
    private boolean rejected;
    private boolean awaitedRequests;
    private int attempts;

    InboxEntry(Delivery delivery, int place) {
        this.delivery = delivery;
        this.place = place;
        this.confirmTo = sequence();
    }

    /** How many entries a delivery makes: its messages, or one. */
    static int length(Delivery delivery) {
        return delivery.hasMessages() ? delivery.getMessages().getBodiesCount() : 1;
    }

    /** Whether a delivery can be shown. */
    static boolean isWellFormed(Delivery delivery) {
        return !delivery.hasMessages() || MessageForm.isSound(delivery.getMessages());
    }

    boolean isMessage() {
        return delivery.hasMessages();
    }

    /** What the message shares with its neighbours. */
    Messages messages() {
        return delivery.getMessages();
    }

    /** The message's place in its conversation. */
    long messageSequence() {
        return messages().getFirstSequence() + place;
    }

    int bodyBytes() {
        return isMessage() ? messages().getBodies(place).size() : 0;
    }

    /** When the message was sent, or the time of the receipt; 0 for a gap. */
    long atMs() {
        return isMessage() ? messages().getSentAtMs() : delivery.getReceipt().getAtMs();
    }

    /** Whether the router reported the message as EXPIRED or LEFT. */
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

    Opened opened(Opener opener) {
        return opener.open(messages(), place, Opener.Source.DELIVERY);
    }

    /** The inbox sequence. */
    final long sequence() {
        return delivery.getInboxSequence() + place;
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

    /** The receipt it is; empty for one of a kind that a newer router invented. */
    Optional<Receipt> receipt(boolean reportsFailures) {
        var receipt = delivery.getReceipt();
        Receipt.Kind kind = switch (receipt.getKind()) {
            case DELIVERED -> Receipt.Kind.DELIVERED;
            case READ -> Receipt.Kind.READ;
            case LEFT -> Receipt.Kind.LEFT;
            case EXPIRED -> Receipt.Kind.EXPIRED;
            case FAILED -> reportsFailures ? Receipt.Kind.FAILED : Receipt.Kind.EXPIRED;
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
