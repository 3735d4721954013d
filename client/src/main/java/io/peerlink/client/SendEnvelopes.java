package io.peerlink.client;

import io.peerlink.protocol.v1.Send;
import org.jspecify.annotations.Nullable;

/**
 * Converts a message without its body to its wire form. Consecutive messages that differ only in their bodies share one object, which
 * the outbox can then compare by identity. Thread-safe.
 */
final class SendEnvelopes {
    private volatile @Nullable Converted last;

    private record Converted(OutgoingMessage envelope, Send send) {}

    /** Returns the wire form of a message that is not sealed. */
    Send of(OutgoingMessage message) {
        Converted known = last;
        if (known == null || !known.envelope().hasEnvelopeOf(message)) {
            known = new Converted(message.withoutBody(), withMetadata(message).build());
            last = known;
        }
        return known.send();
    }

    private static Send.Builder withMetadata(OutgoingMessage message) {
        Send.Builder send =
                withoutMetadata(message).setInReplyTo(message.metadata().inReplyTo());
        message.metadata().headers().forEach(send::addHeaders);
        return send;
    }

    /** Returns the fields that the routers can read even in a sealed message. */
    static Send.Builder withoutMetadata(OutgoingMessage message) {
        Send.Builder send = Send.newBuilder()
                .setTo(message.to())
                .setContentType(message.wireContentType())
                .setNoReceipts(!message.wantsReceipts())
                .setThread(message.addressing().thread())
                .addAllMentions(message.addressing().mentions())
                .setNeedsRecipients(message.addressing().needsRecipients())
                .setOrderKey(message.orderKey().orElse(""))
                .setIdempotencyKey(message.idempotencyKey().orElse(""));
        message.ttl().ifPresent(ttl -> send.setTtlMs(Math.max(1, ttl.toMillis())));
        return send;
    }
}
