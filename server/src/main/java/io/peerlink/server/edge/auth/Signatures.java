package io.peerlink.server.edge.auth;

import com.google.crypto.tink.subtle.Ed25519Verify;
import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/** Verifies Ed25519 signatures over lists of fields. Keys are DER-encoded X.509 SubjectPublicKeyInfo, as in the public protocol. */
public final class Signatures {
    /** The DER encoding of an Ed25519 SubjectPublicKeyInfo, up to the key's 32 bytes (RFC 8410). */
    private static final ByteString KEY_PREFIX = ByteString.fromHex("302a300506032b6570032100");

    private static final int WARM_UP_ROUNDS = 30;

    private Signatures() {}

    /** Concatenates the fields with length prefixes, so that different field lists never encode to the same bytes. */
    public static byte[] fields(ByteString... fields) {
        int length = 0;
        for (ByteString field : fields) {
            length += Integer.BYTES + field.size();
        }
        ByteBuffer buffer = ByteBuffer.allocate(length);
        for (ByteString field : fields) {
            buffer.putInt(field.size());
            field.copyTo(buffer);
        }
        return buffer.array();
    }

    /**
     * Verifies a signature and returns the error, or empty if it is valid. This takes too long for an event loop. Tink needs a quarter of
     * the CPU time of JDK 17's provider, which matters when all clients attach after a failover.
     */
    public static Optional<ErrorCode> fault(ByteString publicKey, byte[] signed, ByteString signature) {
        if (publicKey.size() != KEY_PREFIX.size() + Ed25519Verify.PUBLIC_KEY_LEN || !publicKey.startsWith(KEY_PREFIX)) {
            return Optional.of(ErrorCode.BAD_KEY);
        }
        try {
            new Ed25519Verify(publicKey.substring(KEY_PREFIX.size()).toByteArray())
                    .verify(signature.toByteArray(), signed);
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.of(ErrorCode.BAD_SIGNATURE);
        }
    }

    /** Computes Tink's tables and starts the JIT compiler, so that a failover does not wait for them. */
    public static void warmUp() {
        // The key is the curve's base point. The signature is wrong but well-formed, so the whole computation runs.
        ByteString key = KEY_PREFIX.concat(ByteString.fromHex("58" + "66".repeat(31)));
        ByteString signature = ByteString.fromHex("05".repeat(Ed25519Verify.SIGNATURE_LEN));
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            fault(key, new byte[i], signature);
        }
    }

    public static ByteString sha256(ByteString bytes) {
        try {
            return ByteString.copyFrom(MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }
}
