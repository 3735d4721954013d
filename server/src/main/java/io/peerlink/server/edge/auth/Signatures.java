package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;

/** Verifies Ed25519 signatures over lists of fields. Keys are DER-encoded X.509 SubjectPublicKeyInfo, as in the public protocol. */
public final class Signatures {
    private static final int PUBLIC_KEY_BYTES = 44;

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
     * Verifies a signature and returns the error, or empty if it is valid. Costs about 0.2 ms of CPU time, so do not call it on an event
     * loop.
     */
    public static Optional<ErrorCode> fault(ByteString publicKey, byte[] signed, ByteString signature) {
        if (publicKey.size() != PUBLIC_KEY_BYTES) {
            return Optional.of(ErrorCode.BAD_KEY);
        }
        PublicKey key;
        try {
            key = KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(publicKey.toByteArray()));
        } catch (GeneralSecurityException e) {
            return Optional.of(ErrorCode.BAD_KEY);
        }
        try {
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(signed);
            return verifier.verify(signature.toByteArray()) ? Optional.empty() : Optional.of(ErrorCode.BAD_SIGNATURE);
        } catch (GeneralSecurityException e) {
            return Optional.of(ErrorCode.BAD_SIGNATURE);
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
