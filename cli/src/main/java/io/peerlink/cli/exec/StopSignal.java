package io.peerlink.cli.exec;

import io.peerlink.cli.ExitCode;
import io.peerlink.cli.Failure;
import io.peerlink.cli.output.TerminalText;
import java.util.concurrent.CompletableFuture;

/** Lets a command finish its work after SIGTERM or SIGINT, and then exits with the command's code. */
public final class StopSignal {
    /** A command that returns its exit code soon after {@code stop} completes. */
    public interface Stoppable {
        int run(CompletableFuture<Void> stop) throws Exception;
    }

    private StopSignal() {}

    public static int run(Stoppable command) throws Exception {
        CompletableFuture<Void> stop = new CompletableFuture<>();
        CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        Thread hook = new Thread(
                () -> {
                    stop.complete(null);
                    Runtime.getRuntime().halt(exitCode.join());
                },
                "graceful-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        int code = ExitCode.FAILED.number();
        try {
            code = command.run(stop);
            return code;
        } catch (Exception e) {
            Failure failure = Failure.of(e);
            code = failure.exitCode().number();
            if (stop.isDone()) {
                // The hook halts the process before the usual error report.
                System.err.println("error: " + failure.code() + " " + TerminalText.neutralise(failure.message()));
            }
            throw e;
        } finally {
            exitCode.complete(code);
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException ignored) {
                // The hook is running.
            }
        }
    }
}
