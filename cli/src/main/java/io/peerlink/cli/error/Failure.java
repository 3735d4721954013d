package io.peerlink.cli.error;

import io.peerlink.client.ErrorCategory;
import io.peerlink.client.PeerLinkException;
import java.nio.file.FileSystemException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * A failure as the command line reports it. This is the only mapping from exceptions to user-facing errors.
 *
 * @param code the upper-case error code
 * @param hint the suggested fix; may be empty
 */
public record Failure(ExitCode exitCode, String code, String message, String hint) {
    /** Converts any exception to a failure. */
    public static Failure of(Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof CliException cli) {
            return new Failure(cli.exitCode(), cli.code(), message(cli), cli.hint());
        }
        if (cause instanceof PeerLinkException refused) {
            return new Failure(ExitCode.of(refused.code()), refused.code().name(), message(refused), refused.hint());
        }
        if (cause instanceof IllegalArgumentException usage) {
            return new Failure(ExitCode.USAGE, "USAGE", message(usage), "");
        }
        if (cause instanceof FileSystemException file && file.getReason() != null) {
            return new Failure(ExitCode.FAILED, "FAILED", message(file), "check the path and the free disk space");
        }
        return new Failure(ExitCode.FAILED, "FAILED", cause.toString(), "run with --debug for details");
    }

    /** Returns true if the request had no effect, and a limit or an outage that can end is the reason. */
    public static boolean isTemporary(PeerLinkException error) {
        return error.retryable()
                && (error.category() == ErrorCategory.LIMITED || error.category() == ErrorCategory.UNAVAILABLE);
    }

    private static String message(Throwable thrown) {
        return thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
    }
}
