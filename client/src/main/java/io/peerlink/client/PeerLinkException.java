package io.peerlink.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports a failed SDK operation, with an error code, a message and a hint. Blocking calls throw it. Futures fail with
 * it directly; the SDK does not wrap it in another exception of its own.
 */
public sealed class PeerLinkException extends RuntimeException permits NoReplyException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final boolean retryable;
    private final String hint;
    private final long retryAfterMillis;

    /**
     * Creates an exception.
     *
     * @param code the error code
     * @param message a human-readable description
     * @param hint a suggested fix; may be empty
     * @param retryable true if the same call may succeed later
     */
    public PeerLinkException(ErrorCode code, String message, String hint, boolean retryable) {
        super(message);
        this.code = code;
        this.hint = hint;
        this.retryable = retryable;
        this.retryAfterMillis = 0;
    }

    /** Creates an exception with a cause. It takes the {@link #retryAfter} of a cause with the same code. */
    public PeerLinkException(ErrorCode code, String message, String hint, boolean retryable, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.hint = hint;
        this.retryable = retryable;
        this.retryAfterMillis =
                cause instanceof PeerLinkException same && same.code == code ? same.retryAfterMillis : 0;
    }

    /** Creates an exception with a time to wait. Zero means that the time is not known. */
    public PeerLinkException(
            ErrorCode code,
            String message,
            String hint,
            boolean retryable,
            Duration retryAfter,
            @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
        this.hint = hint;
        this.retryable = retryable;
        this.retryAfterMillis = retryAfter.toMillis();
    }

    /** Returns the error code. Programs should branch on it instead of the message. */
    public ErrorCode code() {
        return code;
    }

    /** Returns the code's category, which is the same in every SDK. */
    public ErrorCategory category() {
        return ErrorCategory.of(code);
    }

    /** Returns true if the same call may succeed later, and false if it will fail again. */
    public boolean retryable() {
        return retryable;
    }

    /**
     * Returns the time after which the routers accept one more send, for a RATE_LIMITED that an issuer's {@code sends-per-minute} caused.
     * It is empty for other errors. The SDK repeats only a handler's reply.
     */
    public Optional<Duration> retryAfter() {
        return retryAfterMillis > 0 ? Optional.of(Duration.ofMillis(retryAfterMillis)) : Optional.empty();
    }

    /** Returns a suggested fix, or an empty string. */
    public String hint() {
        return hint;
    }

    /** Includes the code and the hint, so that they appear in stack traces. */
    @Override
    @SuppressWarnings("OverrideThrowableToString") // getMessage omits the code and hint, which have accessors.
    public String toString() {
        return getClass().getName() + ": " + code + " " + getMessage()
                + (hint.isEmpty() ? "" : " (hint: " + hint + ")");
    }
}
