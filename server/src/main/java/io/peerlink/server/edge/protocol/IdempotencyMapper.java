package io.peerlink.server.edge.protocol;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.PeerRequest.Idempotency;
import io.peerlink.protocol.v1.Send;
import io.peerlink.server.edge.auth.Signatures;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the idempotency key of a send, and translates it to its log form. */
public final class IdempotencyMapper {
    private static final Pattern KEY = Pattern.compile("[ -~]{0,255}");
    private static final String SEALED = "application/peerlink-e2ee";

    private IdempotencyMapper() {}

    /** Returns true if the key is well-formed. The empty key is valid, and means no key. */
    public static boolean isValid(String key) {
        return KEY.matcher(key).matches();
    }

    /** Maps a key that a query names. Returns empty without a valid recipient. */
    public static Optional<Idempotency> of(String key, String to) {
        return of(key, Send.newBuilder().setTo(to).build());
    }

    /** Maps the key of a send on a session. A sealed body differs each time that it is sealed, so it is not compared. */
    static Optional<Idempotency> of(Send send) {
        return of(
                send.getIdempotencyKey(),
                send.getContentType().equals(SEALED)
                        ? send.toBuilder().clearBodies().build()
                        : send);
    }

    /** Returns empty without a key or a valid recipient. */
    static Optional<Idempotency> of(String key, Send send) {
        if (key.isEmpty()) {
            return Optional.empty();
        }
        ByteBuffer hash = Signatures.sha256(ByteString.copyFromUtf8(key)).asReadOnlyByteBuffer();
        return Names.canonical(send.getTo())
                .map(to -> Idempotency.newBuilder()
                        .setTo(to)
                        .setKeyHigh(hash.getLong())
                        .setKeyLow(hash.getLong())
                        .setContent(Signatures.sha256(send.toBuilder()
                                .clearTo()
                                .clearIdempotencyKey()
                                .clearNeedsRecipients()
                                .build()
                                .toByteString()))
                        .build());
    }
}
