package io.peerlink.server.raft;

import org.jspecify.annotations.Nullable;

/** Thrown if data on disk is damaged and acknowledged writes may be lost. The message names the file. */
public final class DamagedDataException extends RuntimeException {
    /** The recovery procedure that works for any damage. */
    public static final String RECOVERY_HINT = "keep the data directory for analysis, start with an empty one and"
            + " join-when-empty = true, then run bin/peerlink cluster replace; if the other routers cannot elect"
            + " a leader, see \"Recovering from the loss of a majority\" in docs/operating.md";

    /** The recovery procedure for a lost vote, which keeps the data and needs no leader. */
    public static final String VOTE_HINT = "run peerlink-server repair-vote --term N, where N is the highest term of"
            + " any router; see \"Repairing a vote\" in docs/operating.md";

    private final String hint;

    public DamagedDataException(String message) {
        this(message, null, RECOVERY_HINT);
    }

    public DamagedDataException(String message, Throwable cause) {
        this(message, cause, RECOVERY_HINT);
    }

    private DamagedDataException(String message, @Nullable Throwable cause, String hint) {
        super(message, cause);
        this.hint = hint;
    }

    public static DamagedDataException ofVote(String message) {
        return new DamagedDataException(message, null, VOTE_HINT);
    }

    public String hint() {
        return hint;
    }
}
