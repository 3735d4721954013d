package io.peerlink.client;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports a request that the routers accepted but that got no reply. The code is REQUEST_TIMED_OUT, MESSAGE_FAILED if the
 * recipient rejected the request, RECIPIENT_LEFT, or MESSAGE_CANCELLED.
 */
public final class NoReplyException extends PeerLinkException {
    private static final long serialVersionUID = 1L;

    private final String requestId;
    private final MessageStatus.@Nullable State state;
    private final transient @Nullable Failure failure;

    NoReplyException(
            ErrorCode code,
            String message,
            MessageId requestId,
            MessageStatus.@Nullable State state,
            @Nullable Failure failure) {
        super(code, message, hint(state), false);
        this.requestId = requestId.toString();
        this.state = state;
        this.failure = failure;
    }

    private static String hint(MessageStatus.@Nullable State state) {
        if (state == null) {
            return "Check the status of the request before you repeat it.";
        }
        return switch (state) {
            case DELIVERED, READ -> "The handler must call reply. Returning from it only confirms the request.";
            case SENT, EXPIRED -> "Check that the recipient or a worker is running, or use a longer timeout.";
            case FAILED -> "Fix the cause before you repeat the request.";
            case LEFT, CANCELLED -> "Send a new request if you still need a reply.";
        };
    }

    /** Returns the request's id, for {@link PeerLinkClient#status}. */
    public MessageId requestId() {
        return MessageId.parse(requestId);
    }

    /**
     * Returns the request's state when the wait ended, or empty if no leader could be asked. DELIVERED and READ mean that a
     * recipient handled the request. With SENT or EXPIRED, no handler had finished, but one may have started.
     */
    public Optional<MessageStatus.State> state() {
        return Optional.ofNullable(state);
    }

    /** Returns why the request was rejected, with MESSAGE_FAILED. */
    public Optional<Failure> failure() {
        return Optional.ofNullable(failure);
    }
}
