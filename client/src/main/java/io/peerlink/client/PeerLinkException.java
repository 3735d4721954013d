package io.peerlink.client;

/**
 * Reports a failed SDK operation, with an error code, a message and a hint. Blocking calls throw it. Futures fail with
 * it directly; the SDK does not wrap it in another exception of its own.
 */
public sealed class PeerLinkException extends RuntimeException permits NoReplyException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;
    private final boolean retryable;
    private final String hint;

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
    }

    /** Creates an exception with a cause. */
    public PeerLinkException(ErrorCode code, String message, String hint, boolean retryable, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.hint = hint;
        this.retryable = retryable;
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
