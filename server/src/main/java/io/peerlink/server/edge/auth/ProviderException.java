package io.peerlink.server.edge.auth;

import java.net.ConnectException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** A sign-in through a provider failed. The message is for the operator. It quotes no code, token or secret. */
public final class ProviderException extends RuntimeException {
    private final Reason reason;

    /** What the user can do about it. */
    public enum Reason {
        /** The code or its ID token is not valid for this sign-in. */
        REFUSED,
        /** The provider did not answer, or its answer is unusable. */
        UNAVAILABLE,
        /** The provider answers, and contradicts the issuer's settings. */
        MISCONFIGURED
    }

    ProviderException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    /** Translates the failure of a step. */
    static ProviderException of(String step, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ProviderException known) {
            return known;
        }
        if (cause instanceof JwtException jwt) {
            return new ProviderException(
                    jwt.isRetryable() ? Reason.UNAVAILABLE : Reason.REFUSED, step + ": " + jwt.getMessage());
        }
        String detail = switch (cause) {
            case TimeoutException _ -> "no answer in time";
            case ConnectException _ -> "cannot connect";
            default ->
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
        };
        return new ProviderException(Reason.UNAVAILABLE, step + ": " + printable(detail));
    }

    /** Makes a provider's text safe for a log line. */
    static String printable(String text) {
        String plain = text.replaceAll("[^ -~]", "?");
        return plain.substring(0, Math.min(plain.length(), 200));
    }
}
