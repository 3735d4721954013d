package io.peerlink.integration.docs;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** A bash that runs one script at a time, and keeps its variables, functions and working directory between them. */
final class Terminal implements AutoCloseable {

    private final Process shell;
    private final Writer input;
    private final Path script;
    private final Path output;
    private final Path ended;

    /** Opens a terminal in {@code home}. It keeps its own files in the new directory {@code scratch}. */
    Terminal(Path home, Path scratch, Map<String, String> variables) throws IOException {
        script = Files.createDirectory(scratch).resolve("script");
        output = scratch.resolve("output");
        ended = scratch.resolve("ended");
        ProcessBuilder bash = new ProcessBuilder("bash").directory(home.toFile());
        bash.environment().keySet().removeIf(name -> name.startsWith("PEERLINK_") && !name.endsWith("_JAVA_OPTS"));
        bash.environment().putAll(variables);
        shell = bash.start();
        input = shell.outputWriter(StandardCharsets.UTF_8);
    }

    /** Runs a script to its end, and returns its standard output and standard error. */
    String run(String text) throws IOException {
        type(text);
        waitUntil(this::isIdle);
        return Files.readString(output);
    }

    /** Starts a script that keeps running, and waits until it has printed these lines. */
    void start(String text, List<String> lines) throws IOException {
        assertThat(lines).as("the output that shows that the server is ready").isNotEmpty();
        type(text);
        waitUntil(() -> isIdle() || Files.readAllLines(output).containsAll(lines));
        assertThat(isIdle())
                .as("%s has ended:%n%s", text, Files.readString(output))
                .isFalse();
    }

    /** Stops the running script as Ctrl-C would. It sends SIGTERM, because the children of a background build ignore SIGINT. */
    void interrupt() throws IOException {
        List<ProcessHandle> running = shell.descendants().toList();
        assertThat(running).as("the processes to stop").isNotEmpty();
        running.forEach(ProcessHandle::destroy);
        // An orphan that nobody has reaped counts as alive, but it no longer has a command.
        waitUntil(() -> isIdle()
                && running.stream().allMatch(process -> process.info().command().isEmpty()));
    }

    private void type(String text) throws IOException {
        Files.deleteIfExists(ended);
        Files.writeString(script, text);
        Files.writeString(output, "");
        input.write("source '" + script + "' < /dev/null > '" + output + "' 2>&1; : > '" + ended + "'\n");
        input.flush();
    }

    private boolean isIdle() {
        return Files.exists(ended);
    }

    private void waitUntil(Callable<Boolean> condition) throws IOException {
        try {
            await().atMost(LONG_PATIENCE).pollInterval(Duration.ofMillis(20)).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(Files.readString(script) + "timed out after:\n" + Files.readString(output), e);
        }
    }

    @Override
    public void close() {
        shell.descendants().forEach(ProcessHandle::destroyForcibly);
        shell.destroyForcibly();
    }
}
