package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code peerlink config} passes on the output and exit status of {@code peerlink-server}. */
@Tag("parallel")
final class ConfigCommandIT {
    private static final int OK = 0;
    private static final int USAGE = 2;

    @TempDir
    private Path scratch;

    private record Ended(int status, List<String> lines) {}

    private Ended config(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Distribution.home().resolve("bin/peerlink").toString(), "config"));
        command.addAll(List.of(arguments));
        Path output = scratch.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PEERLINK_LIMITS_SESSIONS", "12");
        int status = builder.redirectOutput(output.toFile()).start().waitFor();
        return new Ended(status, Files.readAllLines(output));
    }

    @Test
    void checkReportsEveryProblemAndExitsWithTheRoutersStatus() throws IOException, InterruptedException {
        Path file = Files.writeString(scratch.resolve("n1.conf"), "peerlink {\n  tick = 1h\n  tack = 1\n}\n");

        Ended refused = config("check", file.toString());

        assertThat(refused.status()).isEqualTo(USAGE);
        assertThat(refused.lines())
                .filteredOn(line -> line.startsWith("error: CONFIG "))
                .hasSize(2)
                .anyMatch(line -> line.contains(file + ": 2: peerlink.tick 1h is out of range"))
                .anyMatch(line -> line.contains(file + ": 3: unknown key peerlink.tack"));

        Files.writeString(file, "peerlink.tick = 2s\n");

        assertThat(config("check", file.toString())).isEqualTo(new Ended(OK, List.of(file + ": ok")));
    }

    @Test
    void showReportsTheOriginOfEachValue() throws IOException, InterruptedException {
        Path file = Files.writeString(scratch.resolve("n1.conf"), "peerlink {\n  tick = 2s\n}\n");

        Ended shown = config("show", "-c", file.toString(), "--origin");

        assertThat(shown.status()).isEqualTo(OK);
        assertThat(shown.lines())
                .contains(
                        "peerlink.tick = \"2s\"  # " + file + ": 2",
                        "peerlink.limits.sessions = \"12\"  # environment variable PEERLINK_LIMITS_SESSIONS")
                .anyMatch(line -> line.startsWith("peerlink.limits.ttl = \"30d\"  # built-in defaults: "));
    }
}
