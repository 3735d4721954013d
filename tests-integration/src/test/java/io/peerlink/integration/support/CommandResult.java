package io.peerlink.integration.support;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The exit status and the output of a command that has run. */
public record CommandResult(int status, String output, String errors) {
    /** Runs the command in {@code directory} with {@code input} as its standard input. */
    public static CommandResult run(ProcessBuilder command, Path directory, byte[] input)
            throws IOException, InterruptedException {
        return run(command, directory, input, PATIENCE);
    }

    public static CommandResult run(ProcessBuilder command, Path directory, byte[] input, Duration timeout)
            throws IOException, InterruptedException {
        Path output = directory.resolve("stdout");
        Path errors = directory.resolve("stderr");
        Process process = command.directory(directory.toFile())
                .redirectInput(Files.write(directory.resolve("stdin"), input).toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertThat(process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS))
                    .as("%s ends", command.command())
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new CommandResult(process.exitValue(), Files.readString(output), Files.readString(errors));
    }

    public CommandResult assertStatus(int expected) {
        assertThat(status).as("%s", this).isEqualTo(expected);
        return this;
    }
}
