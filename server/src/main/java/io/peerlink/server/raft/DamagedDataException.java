package io.peerlink.server.raft;

/** Thrown if data on disk is damaged and acknowledged writes may be lost. The message names the file. */
public final class DamagedDataException extends RuntimeException {
    /** The recovery procedure that works for any damage. */
    public static final String RECOVERY_HINT = "keep the data directory for analysis, start with an empty one and"
            + " join-when-empty = true, then run bin/peerlink cluster replace";

    public DamagedDataException(String message) {
        super(message);
    }

    public DamagedDataException(String message, Throwable cause) {
        super(message, cause);
    }
}
