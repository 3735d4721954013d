package io.peerlink.server.edge.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.OperatorToken;
import io.peerlink.server.config.LocalOperator;
import io.peerlink.server.config.OperatorList;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.ServerConfig.Operator;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;

/**
 * Verifies operator tokens. A token is self-contained and checked against the current operator list, so it needs no
 * replicated state and works without a leader. Thread-safe.
 */
public record OperatorTokens(ServerConfig config, OperatorList operators) {
    private static final String PREFIX = "plo_";
    private static final int LENGTH_MAX = 512;
    private static final long CLOCK_SKEW_MS = 60_000;
    private static final ByteString PURPOSE = ByteString.copyFromUtf8("peerlink-operator-token-v1");

    private static final long NEVER_MS = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

    /** Creates the token of a {@link LocalOperator}. Random bytes replace the signature, and clients parse it like any other token. */
    public static String random(String clusterId, SecureRandom random) {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        OperatorToken token = OperatorToken.newBuilder()
                .setClusterId(clusterId)
                .setExpiresAtMs(NEVER_MS)
                .setSignature(ByteString.copyFrom(secret))
                .build();
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(token.toByteArray());
    }

    /** Returns the operator, or throws {@code OPERATOR_NEEDED}. Verifies a signature, so do not call it on an event loop. */
    Operator verify(String text, long nowMs) {
        return operators.withLocalToken(text).orElseGet(() -> verifySigned(parse(text), nowMs));
    }

    private Operator verifySigned(OperatorToken token, long nowMs) {
        Operator operator = operators
                .withKey(token.getPublicKey())
                .orElseThrow(() -> refusal("the token's key is not among this router's operators"));
        byte[] signed = Signatures.fields(
                PURPOSE,
                token.getClusterIdBytes(),
                token.getPublicKey(),
                ByteString.copyFromUtf8(Long.toString(token.getIssuedAtMs())),
                ByteString.copyFromUtf8(Long.toString(token.getExpiresAtMs())));
        if (Signatures.fault(token.getPublicKey(), signed, token.getSignature()).isPresent()) {
            throw refusal("the token's signature does not match");
        }
        if (!token.getClusterId().equals(config.clusterId())) {
            throw refusal("the token is for another cluster");
        }
        if (token.getExpiresAtMs() <= nowMs) {
            throw refusal("the token has expired");
        }
        if (token.getIssuedAtMs() > nowMs + CLOCK_SKEW_MS) {
            throw refusal("the token was issued in the future; check the clocks");
        }
        Duration ttlMax = config.access().operatorTokenTtl();
        if (token.getExpiresAtMs() > token.getIssuedAtMs() + ttlMax.toMillis()) {
            throw refusal("the token's lifetime in seconds is too long"
                    + ErrorMapper.limit(ttlMax.toSeconds(), "access.operator-token-ttl"));
        }
        return operator;
    }

    private static OperatorToken parse(String text) {
        if (!text.startsWith(PREFIX) || text.length() > LENGTH_MAX) {
            throw refusal("the bearer token is not an operator token");
        }
        try {
            return OperatorToken.parseFrom(Base64.getUrlDecoder().decode(text.substring(PREFIX.length())));
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw refusal("the operator token is malformed");
        }
    }

    private static RouterException refusal(String message) {
        return new RouterException(
                ErrorCode.OPERATOR_NEEDED, message, "create a token with: peerlink operator token NAME");
    }
}
