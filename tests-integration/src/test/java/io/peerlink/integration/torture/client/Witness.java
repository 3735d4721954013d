package io.peerlink.integration.torture.client;

import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.ErrorListener;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import io.peerlink.integration.torture.history.Codes;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import io.peerlink.integration.torture.history.Op;
import io.peerlink.integration.torture.history.Stamp;

/**
 * Records the SDK's callbacks during one session of a peer. Thread-safe.
 *
 * <p>It ignores errors. Handlers fail only because their session has ended, and router failures are expected.
 */
public final class Witness implements ErrorListener {
    private static final Stamp NONE_OF_OURS = new Stamp(Names.UNKNOWN, 0, 0, 0);

    private final Chronicle chronicle;
    private final long runId;
    private final int life;

    /** {@code runId} is the value that this run stamps into its bodies. */
    public Witness(Chronicle chronicle, long runId, int life) {
        this.chronicle = chronicle;
        this.runId = runId;
        this.life = life;
    }

    /** Records the start of a connection attempt or of a session. */
    public void onEvent(ConnectionEvent event) {
        if (event instanceof ConnectionEvent.Connecting) {
            chronicle.write(event(Kind.CONNECTING));
        } else if (event instanceof ConnectionEvent.Attached attached) {
            var attachment = attached.attachment();
            chronicle.write(event(Kind.ATTACHED)
                    .code(attachment.registered() ? 1 : 0)
                    .other(Integer.parseInt(attachment.router().substring(1)))
                    .place(attachment.inbox().cursor())
                    .number(attachment.inbox().head())
                    .hash(attachment.incarnation())
                    .extra(attachment.term()));
        }
    }

    public void onReceipt(Receipt receipt) {
        chronicle.write(event(Kind.RECEIPT)
                .code(Codes.of(receipt.kind()))
                .other(Names.peerNumber(receipt.peer()))
                .in(Names.conversation(receipt.conversation()))
                .place(receipt.fromSequence())
                .number(receipt.upToSequence()));
    }

    /** Records that the application received the message. */
    public void presented(IncomingMessage message) {
        presented(message.id(), message.from(), message.body(), message.inboxSequence());
    }

    void presented(MessageId id, String sender, byte[] body, long inboxSequence) {
        Stamp stamp = Stamp.of(body, runId)
                .filter(found -> Names.peer(found.sender()).equals(sender))
                .orElse(NONE_OF_OURS);
        chronicle.write(found(Kind.PRESENT, stamp, body)
                .in(Names.conversation(id.conversation()))
                .place(id.sequence())
                .extra(inboxSequence));
    }

    /** Records and sends a confirmation. The record comes first, because the receipt can arrive before the call returns. */
    public void confirm(IncomingMessage message) {
        chronicle.write(event(Kind.ACK).number(message.inboxSequence()));
        message.ack();
    }

    /** Records a message from a conversation's stored history. */
    public void stored(HistoryMessage message) {
        stored(message.id(), message.body());
    }

    void stored(MessageId id, byte[] body) {
        Stamp stamp = Stamp.of(body, runId).orElse(NONE_OF_OURS);
        chronicle.write(found(Kind.STORED, stamp, body)
                .in(Names.conversation(id.conversation()))
                .place(id.sequence()));
    }

    void inboxRefused(ErrorCode code) {
        chronicle.write(event(Kind.INBOX_REFUSED).code(Codes.of(code)));
    }

    /** Records that all the peer's requests are settled and its cursor is at the head. */
    public void quiet() {
        chronicle.write(event(Kind.QUIET));
    }

    private Event found(Kind kind, Stamp stamp, byte[] body) {
        return event(kind)
                .code(stamp.life())
                .other(stamp.sender())
                .number(stamp.number())
                .hash(Stamp.hash(body));
    }

    private Event event(Kind kind) {
        return chronicle.event(kind, Op.NONE, life);
    }

    @Override
    public void handlerFailed(IncomingMessage message, Throwable error) {}

    @Override
    public void failed(PeerLinkException error) {}
}
