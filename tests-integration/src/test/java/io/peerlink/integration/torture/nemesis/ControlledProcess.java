package io.peerlink.integration.torture.nemesis;

import io.peerlink.integration.structure.Checkout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client or proxy process that reads commands from its input, and answers each with one line. Not thread-safe. */
public final class ControlledProcess {
    private static final long ANSWER_SECONDS = 150;

    private final String kind;
    private final int number;
    private final List<String> command;
    private final Path log;
    private BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private @Nullable Process process;

    /**
     * Prepares the process without starting it.
     *
     * @param kind its label in messages
     * @param number its index among the processes of that kind
     * @param prefix the command prefix, which must exec to keep the process id
     * @param words the JVM options, main class and arguments
     * @param log the file for its standard error
     */
    ControlledProcess(String kind, int number, List<String> prefix, List<String> words, Path log) {
        this.kind = kind;
        this.number = number;
        this.command = new ArrayList<>(prefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Reuse the command line's class archive, which works for any class path with the same prefix. It saves 0.6 to
        // 1 s of CPU time.
        String jars = Checkout.root().resolve("bin/target/dist/lib").toString();
        command.addAll(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
        command.add("-XX:SharedArchiveFile=" + jars + "/peerlink.jsa");
        command.addAll(List.of("-cp", jars + "/*:" + jars + "/cli/*:" + System.getProperty("java.class.path")));
        command.addAll(words);
        this.log = log;
    }

    public int number() {
        return number;
    }

    void start() {
        try {
            Process started = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            process = started;
            BlockingQueue<String> lines = new LinkedBlockingQueue<>();
            answers = lines;
            Thread reader =
                    new Thread(() -> read(started.inputReader(StandardCharsets.US_ASCII), lines), kind + "-out");
            reader.setDaemon(true);
            reader.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + this, e);
        }
    }

    private void read(BufferedReader output, BlockingQueue<String> lines) {
        try (output) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith("ok ")) {
                    lines.add(line);
                } else {
                    System.err.println(this + ": " + line);
                }
            }
        } catch (IOException e) {
            System.err.println(this + "'s output ended: " + e.getMessage());
        }
        lines.add("end");
    }

    private Process process() {
        Process running = process;
        if (running == null) {
            throw new IllegalStateException(this + " was never started");
        }
        return running;
    }

    long pid() {
        return process().pid();
    }

    void awaitReady() {
        answer("ready");
    }

    /** Sends a command, and returns the number in the response. */
    public long send(String word, long value) {
        try {
            Writer input = new OutputStreamWriter(process().getOutputStream(), StandardCharsets.US_ASCII);
            input.write(word + " " + value + "\n");
            input.flush();
        } catch (IOException e) {
            throw new IllegalStateException(this + " does not listen, see " + log, e);
        }
        return answer(word);
    }

    private long answer(String word) {
        try {
            String line = answers.poll(ANSWER_SECONDS, TimeUnit.SECONDS);
            String prefix = "ok " + word + " ";
            if (line == null || !line.startsWith(prefix)) {
                throw new IllegalStateException(this + " answered '" + line + "' to '" + word + "', see " + log);
            }
            return Long.parseLong(line.substring(prefix.length()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Sends SIGKILL, and returns when the process has exited. */
    void kill() {
        if (process != null) {
            process.destroyForcibly();
            try {
                process.waitFor();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return kind + " " + number;
    }
}
