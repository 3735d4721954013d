package io.peerlink.integration.sdk.scenarios;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Passes steps to a program, which answers each with a line "ID RESULT". */
final class ProcessDriver implements Driver {
    private final Process process;
    private final CompletableFuture<String> ended;
    private final PrintWriter steps;
    private final List<CompletableFuture<String>> results = new CopyOnWriteArrayList<>();

    ProcessDriver(ProcessBuilder command, Path log) throws IOException {
        process = command.redirectError(log.toFile()).start();
        ended = process.onExit().thenApply(exited -> crash(log));
        steps = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        Thread reader = new Thread(this::readResults, "scenario-results");
        reader.setDaemon(true);
        reader.start();
    }

    @Override
    public synchronized CompletableFuture<String> start(JsonObject step) {
        CompletableFuture<String> result = new CompletableFuture<>();
        step.addProperty("id", results.size());
        results.add(result);
        steps.println(step);
        return result.applyToEither(ended, text -> text);
    }

    private void readResults() {
        process.inputReader(StandardCharsets.UTF_8).lines().forEach(line -> {
            String[] parts = line.split(" ", 2);
            results.get(Integer.parseInt(parts[0])).complete(parts[1]);
        });
    }

    private static String crash(Path log) {
        try {
            return "!the driver ended: " + Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
