package io.peerlink.statemachine.store;

/** The database failed or contains invalid data. The router cannot continue to use it. */
public final class StoreException extends RuntimeException {
    public StoreException(String message) {
        super(message);
    }

    public StoreException(String message, Throwable cause) {
        super(message, cause);
    }
}
