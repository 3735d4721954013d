package io.peerlink.cli.shell;

import io.peerlink.text.UserLines;
import io.peerlink.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Lines of a pipe, read on a thread of their own: whoever waits in a pipe's read cannot be called away from it. */
final class PipedLines implements AutoCloseable {
    private final UserLines input;
    private final ExecutorService reader = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "piped-lines");
        thread.setDaemon(true);
        return thread;
    });

    PipedLines(InputStream input) {
        this.input = new UserLines(input);
    }

    /** The next line; empty at the end. */
    CompletableFuture<Optional<UserText>> next() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return input.next();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                reader);
    }

    /** Asks for no more lines. A read that hangs is left to the daemon thread. */
    @Override
    public void close() {
        reader.shutdown();
    }
}
