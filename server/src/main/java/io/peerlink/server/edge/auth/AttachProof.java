package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.ErrorCode;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The proof that a client holds its private key, following the NKEYS pattern of NATS. The proof is an Ed25519 signature over the router's
 * nonce, the cluster id and the name. With TLS, it also covers the router's certificate. The router never holds a secret.
 *
 * @param nonce the challenge sent on this stream
 * @param certificate the SHA-256 of the router's certificate; empty without TLS
 */
public record AttachProof(String clusterId, String name, ByteString nonce, ByteString certificate) {
    private static final ByteString PURPOSE = ByteString.copyFromUtf8("peerlink-attach-v1");
    private static final ByteString PURPOSE_OVER_TLS = ByteString.copyFromUtf8("peerlink-attach-v2");
    private static final int NONCE_BYTES = 32;

    /** Creates a challenge for a new stream. */
    public static AttachProof challenge(String clusterId, String name, ByteString certificate, RandomGenerator random) {
        return new AttachProof(clusterId, name, randomBytes(random), certificate);
    }

    /** Returns 32 bytes from {@code random}. */
    public static ByteString randomBytes(RandomGenerator random) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    /** Verifies the signature and returns empty if it is valid. This takes too long for an event loop. */
    public Optional<ErrorCode> verify(Attach attach) {
        return Signatures.fault(attach.getPublicKey(), signedBytes(attach.getPublicKey()), attach.getSignature());
    }

    /** Returns the bytes that the client signs. */
    public byte[] signedBytes(ByteString publicKey) {
        ByteString cluster = ByteString.copyFromUtf8(clusterId);
        ByteString peer = ByteString.copyFromUtf8(name);
        return certificate.isEmpty()
                ? Signatures.fields(PURPOSE, cluster, peer, nonce, publicKey)
                : Signatures.fields(PURPOSE_OVER_TLS, cluster, peer, nonce, publicKey, certificate);
    }
}
