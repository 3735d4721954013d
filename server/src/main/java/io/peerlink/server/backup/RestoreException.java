package io.peerlink.server.backup;

/** Thrown if a backup cannot be restored. No usable data was written. */
public final class RestoreException extends RuntimeException {
    private final Kind kind;

    /** The cause of the failure. */
    public enum Kind {
        /** There is no backup. */
        NO_BACKUP,
        /** The current user cannot read the backup. */
        UNREADABLE,
        /** The backup is damaged or has an unknown format. */
        DAMAGED,
        /** The backup conflicts with the configured cluster or with existing data. */
        CONFLICT
    }

    public RestoreException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
