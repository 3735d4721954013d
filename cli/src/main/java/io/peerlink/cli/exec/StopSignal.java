package io.peerlink.cli.exec;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jline.utils.Signals;

/**
 * Turns SIGTERM, SIGINT and SIGHUP into futures, so that a command can end in order. A shutdown hook would not see a second signal.
 *
 * @param first completes with the first signal
 * @param second completes with the second signal
 */
public record StopSignal(CompletableFuture<Void> first, CompletableFuture<Void> second) {
    /** Replaces the JVM's handlers for the rest of the process. The notes go to standard error. */
    public static StopSignal install(String firstNote, String secondNote) {
        StopSignal stop = new StopSignal(new CompletableFuture<>(), new CompletableFuture<>());
        for (String name : List.of("TERM", "INT", "HUP")) {
            Signals.register(name, () -> stop.signalled(firstNote, secondNote));
        }
        return stop;
    }

    /** Installs the handlers of a command that runs programs. */
    public static StopSignal installForPrograms() {
        return install(
                "stopping: waiting for the running programs; signal again to stop them",
                "stopping the running programs");
    }

    private synchronized void signalled(String firstNote, String secondNote) {
        System.err.println("note: " + (first.isDone() ? secondNote : firstNote));
        (first.isDone() ? second : first).complete(null);
    }
}
