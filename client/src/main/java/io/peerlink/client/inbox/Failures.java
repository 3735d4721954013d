package io.peerlink.client.inbox;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.Failure;
import io.peerlink.client.MessageId;
import io.peerlink.client.PeerLinkException;
import java.util.Arrays;

/** Converts failures to and from their wire form. */
public final class Failures {
    /** Routers keep 500 bytes, so longer text would only enlarge the request. */
    private static final int REASON_LENGTH_MAX = 500;

    private Failures() {}

    public static Failure of(io.peerlink.protocol.v1.Failure failure) {
        return new Failure(failure.getReason(), failure.getAttempts());
    }

    /** Returns the exception's message, or its class name if it has none that can be read. */
    public static String reason(Throwable error) {
        String message;
        try {
            message = error.getMessage();
        } catch (Throwable unreadable) {
            message = null;
        }
        return shorten(message == null || message.isBlank() ? error.getClass().getName() : message);
    }

    public static String shorten(String reason) {
        return reason.length() <= REASON_LENGTH_MAX ? reason : reason.substring(0, REASON_LENGTH_MAX);
    }

    /** Returns the text of a MESSAGE_FAILED error. */
    public static String describe(MessageId id, String peer, Failure failure) {
        return id + " failed at " + peer + " on attempt " + failure.attempts() + ": " + failure.reason();
    }

    /** Converts an error that an inbox entry carries. */
    static PeerLinkException exception(io.peerlink.protocol.v1.Error error) {
        ErrorCode code = Arrays.stream(ErrorCode.values())
                .filter(known -> known.name().equals(error.getCode().name()))
                .findFirst()
                .orElse(ErrorCode.UNKNOWN);
        return new PeerLinkException(code, error.getMessage(), error.getHint(), error.getRetryable());
    }
}
