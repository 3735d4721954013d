package io.peerlink.server.edge.auth;

/** A JWT was not accepted. The message is for the client, and quotes no part of the JWT. */
public final class JwtException extends RuntimeException {
    private final boolean retryable;

    private JwtException(String message, boolean retryable) {
        super(message, null, false, false);
        this.retryable = retryable;
    }

    static JwtException invalid(String message) {
        return new JwtException(message, false);
    }

    static JwtException keysUnavailable() {
        return new JwtException("the key of the JWT is not available from its issuer yet", true);
    }

    /** Returns true if the JWT could not be checked, so that a retry may succeed. */
    public boolean isRetryable() {
        return retryable;
    }
}
