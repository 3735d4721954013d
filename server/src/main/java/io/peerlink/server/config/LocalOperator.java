package io.peerlink.server.config;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.ServerConfig.Operator;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * The operator of the commands that run in a router's own container. It has no key, and its token lasts as long as the router's process.
 * Only the router's user can read the token, and that user can already read the router's data.
 */
public record LocalOperator(String token, boolean readOnly) {
    /** No listed operator can have this name. */
    private static final String NAME = "(container)";

    /** The local operator of another router, which has verified it. */
    public static final Operator OF_ANOTHER_ROUTER = new Operator(NAME, ByteString.EMPTY, true);

    boolean has(String presented) {
        return MessageDigest.isEqual(
                token.getBytes(StandardCharsets.UTF_8), presented.getBytes(StandardCharsets.UTF_8));
    }

    Operator operator() {
        return new Operator(NAME, ByteString.EMPTY, readOnly);
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return NAME;
    }
}
