package io.peerlink.cli.error;

/** A failure that ends a command, with the error code, message and hint for the user, and the exit code. */
public final class CliException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;
    private final String code;
    private final String hint;

    public CliException(ExitCode exitCode, String code, String message, String hint) {
        super(message);
        this.exitCode = exitCode;
        this.code = code;
        this.hint = hint;
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    /** Returns the upper-case error code, as in {@code error: CODE message}. */
    public String code() {
        return code;
    }

    /** Returns the suggested fix, which may be empty. */
    public String hint() {
        return hint;
    }
}
