package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** {@code bin/peerlink} of the distribution as a child process, driven through pipes. */
public final class ShellProcess implements AutoCloseable {

    private final List<String> command;
    private final Process process;
    private final Writer input;
    private final List<String> output = new CopyOnWriteArrayList<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<Thread> readers;

    private ShellProcess(List<String> command, Process process) {
        this.command = command;
        this.process = process;
        this.input = process.outputWriter(StandardCharsets.UTF_8);
        this.readers = List.of(reading(process.getInputStream(), output), reading(process.getErrorStream(), errors));
    }

    /**
     * Starts the process.
     *
     * @param data the {@code XDG_DATA_HOME} that holds its keys
     */
    public static ShellProcess start(List<String> servers, Path data, String... arguments) {
        return start(prepare(servers, data, arguments));
    }

    /** Starts a process from {@link #prepare}. */
    public static ShellProcess start(ProcessBuilder builder) {
        try {
            return new ShellProcess(builder.command(), builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the process builder that {@link #start} uses. */
    public static ProcessBuilder prepare(List<String> servers, Path data, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Distribution.home().resolve("bin/peerlink").toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("XDG_DATA_HOME", data.toString());
        builder.environment().put("PEERLINK_SERVERS", String.join(",", servers));
        builder.environment().put("PEERLINK_NO_BUILD", "1");
        // Simulate a machine without a locale.
        builder.environment().put("LC_ALL", "C");
        builder.environment().remove("PEERLINK_ID");
        builder.environment().remove("PEERLINK_TOKEN");
        builder.environment().remove("PEERLINK_OPERATOR_TOKEN");
        builder.environment().remove("PEERLINK_CA");
        return builder;
    }

    private static Thread reading(InputStream stream, List<String> lines) {
        Thread reader = new Thread(() -> new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))
                .lines()
                .forEach(lines::add));
        reader.setDaemon(true);
        reader.start();
        return reader;
    }

    /** Types a line. */
    public ShellProcess type(String line) {
        try {
            input.write(line + "\n");
            input.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(this + " does not listen", e);
        }
        return this;
    }

    /** Types a line, and waits until the new output contains these lines in any order. */
    public void type(String line, String... answers) {
        int before = output.size();
        type(line);
        await(this + ": " + line + " -> " + List.of(answers))
                .atMost(PATIENCE)
                .until(() -> output().stream().skip(before).toList().containsAll(List.of(answers)));
    }

    /** Waits until its output has this line. */
    public void awaitLine(String line) {
        await(this + " prints " + line).atMost(PATIENCE).until(() -> output.contains(line));
    }

    /** Returns its standard output so far. */
    public List<String> output() {
        return List.copyOf(output);
    }

    /** Returns its standard error so far. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns its running child processes. */
    public List<ProcessHandle> children() {
        return process.children().toList();
    }

    /** Sends a signal such as TERM or STOP to this process only. */
    public void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Waits until a line on standard error contains this text. */
    public void awaitError(String text) {
        await(this + " reports " + text)
                .atMost(PATIENCE)
                .until(() -> errors.stream().anyMatch(line -> line.contains(text)));
    }

    /** Sends SIGKILL to this process only. */
    public void kill() {
        process.destroyForcibly();
    }

    /** Closes its input, waits for it to exit, and returns the exit code. */
    public int end() {
        try {
            input.close();
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .as(this + " ends; it said " + output + errors)
                    .isTrue();
            for (Thread reader : readers) {
                reader.join();
            }
            return process.exitValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        // A killed process cannot stop the routers that it started.
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    @Override
    public String toString() {
        return String.join(" ", command.subList(1, command.size()));
    }
}
