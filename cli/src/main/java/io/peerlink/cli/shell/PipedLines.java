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

/** Reads lines from a pipe on a separate thread, because a blocked read cannot be interrupted. */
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

    /** Reads the next line. The result is empty at the end of the input. */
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

    /** Stops reading. A blocked read stays on the daemon thread. */
    @Override
    public void close() {
        reader.shutdown();
    }
}
