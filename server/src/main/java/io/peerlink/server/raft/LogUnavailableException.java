package io.peerlink.server.raft;

/** Thrown if the log or the state is unavailable: the router is starting, stopping or overloaded, or has no quorum. */
public final class LogUnavailableException extends RuntimeException {
    public LogUnavailableException(String message) {
        super(message);
    }
}
