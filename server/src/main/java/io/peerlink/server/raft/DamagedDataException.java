package io.peerlink.server.raft;

/** Thrown if data on disk is damaged and acknowledged writes may be lost. The message names the file. */
public final class DamagedDataException extends RuntimeException {
    /** The recovery procedure that works for any damage. */
    public static final String RECOVERY_HINT = "keep the data directory for analysis, and rejoin with an empty one"
            + " and a new id: bin/peerlink-server -c FILE --join, then bin/peerlink cluster replace";

    public DamagedDataException(String message) {
        super(message);
    }

    public DamagedDataException(String message, Throwable cause) {
        super(message, cause);
    }
}
