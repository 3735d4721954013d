package io.peerlink.server.edge.protocol;

import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;

/** A request failed with an error of the public protocol. Each adapter renders it for its own transport. */
public final class RouterException extends RuntimeException {
    private final Error error;

    /** Records no stack trace, because any client can cause these at a high rate. */
    public RouterException(Error error) {
        super(error.getCode() + ": " + error.getMessage(), null, false, false);
        this.error = error;
    }

    public RouterException(ErrorCode code, String message, String hint) {
        this(ErrorMapper.error(code, message, hint));
    }

    public Error error() {
        return error;
    }
}
