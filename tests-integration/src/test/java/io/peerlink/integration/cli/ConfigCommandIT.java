package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code peerlink config} passes on the output and exit status of {@code peerlink-server}. */
@Tag("parallel")
@Tag("extended")
final class ConfigCommandIT {
    private static final int OK = 0;
    private static final int USAGE = 2;

    @TempDir
    private Path scratch;

    private record Ended(int status, List<String> lines) {}

    private Ended config(String... arguments) throws IOException, InterruptedException {
        return config(Map.of("PEERLINK_LIMITS_SESSIONS", "12"), arguments);
    }

    private Ended config(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Distribution.home().resolve("bin/peerlink").toString(), "config"));
        command.addAll(List.of(arguments));
        Path output = scratch.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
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

    @Test
    void memorySizesTheHeapAndTheSessionLimit() throws IOException, InterruptedException {
        Ended shown =
                config(Map.of("PEERLINK_MEMORY", "3Gi", "JDK_JAVA_OPTIONS", "-XX:+PrintCommandLineFlags"), "show");

        assertThat(shown.lines())
                .contains("peerlink.limits.sessions = 20000")
                .anyMatch(line -> line.contains("-XX:MaxHeapSize=" + (1536L << 20)) && line.contains("-XX:+UseG1GC"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "511m", "1.5g", "129g", "-4g", "99999999999999999999g", "a[$(id)]g"})
    void invalidMemoryIsRefused(String memory) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink-server").toString(), "config", "show");
        builder.environment().put("PEERLINK_MEMORY", memory);
        Process process = builder.start();

        assertThat(process.getErrorStream())
                .hasContent("error: USAGE PEERLINK_MEMORY must be a whole number of m or g, from 512m to 128g, not "
                        + memory);
        assertThat(process.waitFor()).isEqualTo(USAGE);
    }
}
