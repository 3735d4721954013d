package io.peerlink.statemachine;

/** A log entry is too old or too new for this version. The state is unchanged. */
public final class UnsupportedFormatException extends IllegalStateException {
    UnsupportedFormatException(String message) {
        super(message);
    }
}
