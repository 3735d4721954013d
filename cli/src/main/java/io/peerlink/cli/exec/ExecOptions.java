package io.peerlink.cli.exec;

import io.peerlink.cli.output.OutputFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code queue work} and {@code listen} share for running a program. */
public final class ExecOptions {
    /** The paragraph of a command's help that describes the program's interface. */
    public static final String HELP =
            "The program gets the body on standard input, and the metadata in PL_ID, PL_SENDER, PL_GROUP,"
                    + " PL_ATTEMPT, PL_CONTENT_TYPE, PL_IN_REPLY_TO, PL_ENCRYPTION, PL_HEADERS and PL_HEADER_NAME. Exit status 0 confirms, "
                    + Program.REJECT_STATUS + " rejects, and any other status fails the attempt.%n";

    @Option(
            names = "--exec",
            paramLabel = "PROGRAM",
            description = "the program to run, without a shell; its arguments follow --")
    private @Nullable String program;

    @Option(names = "--reply", description = "send the program's standard output, up to 256 KiB, as the reply")
    private boolean reply;

    @Option(names = "--pass-token", description = "let the program inherit PEERLINK_TOKEN")
    private boolean passToken;

    @Option(
            names = "--job-time",
            paramLabel = "TIME",
            description = "stop a program after this time, and fail the attempt (default: no limit)")
    private @Nullable Duration jobTime;

    /** Returns the program, or empty if none was given. */
    public Optional<Program> program(List<String> arguments, OutputFormat format) {
        if (program == null) {
            if (reply || passToken || !arguments.isEmpty()) {
                throw new IllegalArgumentException("--reply, --pass-token and program arguments need --exec PROGRAM");
            }
            if (jobTime != null) {
                throw new IllegalArgumentException("--job-time needs --exec PROGRAM");
            }
            return Optional.empty();
        }
        if (jobTime != null && (jobTime.isZero() || jobTime.compareTo(Duration.ofDays(365)) > 0)) {
            throw new IllegalArgumentException("--job-time must be 1ms to 365d");
        }
        Program.Output visible =
                format == OutputFormat.JSON ? Program.Output.STANDARD_ERROR : Program.Output.STANDARD_OUTPUT;
        return Optional.of(new Program(program, arguments, reply ? Program.Output.REPLY : visible, passToken, jobTime));
    }
}
