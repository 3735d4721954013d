package io.peerlink.client.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.identity.SignedFields;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/**
 * A short-lived token with which a program administers one cluster without the operator's key.
 *
 * <p>Anyone who has the token can use it until it expires or the operator is removed, so treat it like a password.
 * {@link #toString} does not reveal it. Immutable.
 */
public final class OperatorToken {
    private static final String PREFIX = "plo_";
    private static final String PURPOSE = "peerlink-operator-token-v1";

    private final io.peerlink.protocol.v1.OperatorToken content;

    private OperatorToken(io.peerlink.protocol.v1.OperatorToken content) {
        this.content = content;
    }

    /**
     * Signs a token without contacting a router. {@link ClusterAdmin#createToken} looks up the cluster's id for you.
     *
     * @param ttl routers refuse the token if this exceeds their {@code access.operator-token-ttl}
     * @throws IllegalArgumentException if the lifetime is not positive
     */
    public static OperatorToken create(Identity operator, String clusterId, Duration ttl) {
        if (ttl.toMillis() <= 0) {
            throw new IllegalArgumentException("the lifetime of a token must be positive");
        }
        long issuedAtMs = System.currentTimeMillis();
        long expiresAtMs = issuedAtMs + ttl.toMillis();
        byte[] signed = SignedFields.of(
                utf8(PURPOSE),
                utf8(clusterId),
                operator.publicKey(),
                utf8(Long.toString(issuedAtMs)),
                utf8(Long.toString(expiresAtMs)));
        return new OperatorToken(io.peerlink.protocol.v1.OperatorToken.newBuilder()
                .setPublicKey(ByteString.copyFrom(operator.publicKey()))
                .setClusterId(clusterId)
                .setIssuedAtMs(issuedAtMs)
                .setExpiresAtMs(expiresAtMs)
                .setSignature(ByteString.copyFrom(operator.sign(signed)))
                .build());
    }

    /**
     * Parses a token without verifying it. Surrounding white space is ignored.
     *
     * @throws PeerLinkException OPERATOR_NEEDED if the text is not an operator token
     */
    public static OperatorToken of(String text) {
        String token = text.strip();
        if (!token.startsWith(PREFIX)) {
            throw malformed();
        }
        try {
            return new OperatorToken(io.peerlink.protocol.v1.OperatorToken.parseFrom(
                    Base64.getUrlDecoder().decode(token.substring(PREFIX.length()))));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw malformed();
        }
    }

    /** Returns the whole token, for storing it or passing it to another program. */
    public String secret() {
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(content.toByteArray());
    }

    /** Returns when routers stop accepting the token. */
    public Instant expiresAt() {
        return Instant.ofEpochMilli(content.getExpiresAtMs());
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static PeerLinkException malformed() {
        return new PeerLinkException(
                ErrorCode.OPERATOR_NEEDED,
                "the operator token is malformed",
                "Copy the whole token, which starts with plo_.",
                false);
    }

    @Override
    public String toString() {
        return "operator token that expires at " + expiresAt();
    }
}
