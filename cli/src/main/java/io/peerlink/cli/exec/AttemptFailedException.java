package io.peerlink.cli.exec;

/** Thrown from a handler to fail an attempt. The SDK uses the message as the reason. */
final class AttemptFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    AttemptFailedException(String reason) {
        super(reason);
    }
}
