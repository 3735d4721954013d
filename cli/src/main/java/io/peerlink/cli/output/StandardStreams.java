package io.peerlink.cli.output;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;

/** Reports the state of this process's standard streams. */
public final class StandardStreams {
    private StandardStreams() {}

    /**
     * Returns true if standard input and output are terminals. The start script detects this, because {@code System.console()} changed its
     * meaning in JDK 22.
     */
    public static boolean isInteractive() {
        return Boolean.getBoolean("peerlink.stdin.terminal") && stdoutIsTerminal();
    }

    public static boolean stdoutIsTerminal() {
        return Boolean.getBoolean("peerlink.stdout.terminal");
    }

    /** Returns true if standard error is a terminal, as detected by the start script. */
    public static boolean stderrIsTerminal() {
        return Boolean.getBoolean("peerlink.stderr.terminal");
    }

    /** Like {@link #requireOutput(String)}, for a command that prints messages before it acknowledges them. */
    public static void requireOutput() {
        requireOutput("the remaining messages were not acknowledged and will be redelivered");
    }

    /** Throws if a write to standard output failed, for example on a closed pipe or a full disk. {@code PrintStream} hides such errors. */
    public static void requireOutput(String hint) {
        if (System.out.checkError()) {
            throw new CliException(ExitCode.FAILED, "OUTPUT_LOST", "cannot write to standard output", hint);
        }
    }
}
