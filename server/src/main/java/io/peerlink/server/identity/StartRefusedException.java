package io.peerlink.server.identity;

/** Thrown if it is unsafe to start this router with its data directory. It carries a hint for the operator. */
public final class StartRefusedException extends RuntimeException {
    /** The exit status for a diverged state, both on detection and on later starts. */
    public static final int DIVERGED = 73;

    private static final int NOT_WELCOME = 4;

    private final String hint;
    private final int exitStatus;

    public StartRefusedException(String message, String hint) {
        this(message, hint, NOT_WELCOME);
    }

    StartRefusedException(String message, String hint, int exitStatus) {
        super(message);
        this.hint = hint;
        this.exitStatus = exitStatus;
    }

    /** Returns the exit status of the process. */
    public int exitStatus() {
        return exitStatus;
    }

    /** Returns advice for the operator. */
    public String hint() {
        return hint;
    }
}
