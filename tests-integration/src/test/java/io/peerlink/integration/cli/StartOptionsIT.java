package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code bin/peerlink-server} with a fake {@code java} that prints its arguments, to test which routers get which JVM options. */
@Tag("parallel")
@Tag("extended")
final class StartOptionsIT {
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";
    private static final String SHARED_ARCHIVE = "-XX:ArchiveRelocationMode=0";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "'', -c router.conf, false, false",
        "'', -c dev, false, false",
        "'', dev, true, false",
        "'', --supervise dev, true, false",
        "demo, -c router.conf, true, true",
        "cluster, -c router.conf, false, true"
    })
    void thePurposeSelectsTheOptions(String purpose, String arguments, boolean quick, boolean shared) throws Exception {
        List<String> options = options(25, Map.of("PEERLINK_PURPOSE", purpose), arguments);

        assertThat(options.contains(QUICK_COMPILER)).as("%s", options).isEqualTo(quick);
        assertThat(options.contains(SHARED_ARCHIVE)).as("%s", options).isEqualTo(shared);
    }

    @ParameterizedTest
    @CsvSource({
        "PEERLINK_JAVA_OPTS, -XX:TieredStopAtLevel=4",
        "PEERLINK_JAVA_OPTS, -XX:-TieredCompilation",
        "JAVA_TOOL_OPTIONS, -XX:TieredStopAtLevel=4"
    })
    void theUsersChoiceWins(String variable, String compiler) throws Exception {
        Map<String, String> environment =
                Map.of("PEERLINK_PURPOSE", "demo", variable, compiler + " -XX:ArchiveRelocationMode=1");

        assertThat(options(25, environment, "-c router.conf")).doesNotContain(QUICK_COMPILER, SHARED_ARCHIVE);
    }

    @Test
    void anUnknownJavaGetsNoDiagnosticOption() throws Exception {
        assertThat(options(99, Map.of("PEERLINK_PURPOSE", "demo"), "-c router.conf"))
                .contains(QUICK_COMPILER)
                .doesNotContain(SHARED_ARCHIVE);
    }

    @ParameterizedTest
    @CsvSource({"25, true", "26, false"})
    void java25CachesNoCodeForOneProcessor(int release, boolean disabled) throws Exception {
        assertThat(options(release, Map.of(), "-c router.conf").contains("-XX:-AOTAdapterCaching"))
                .isEqualTo(disabled);
    }

    @ParameterizedTest
    @CsvSource({"25, true", "26, false"})
    void onlyJava25GetsTheOptionThatLaterReleasesLack(int release, boolean given) throws Exception {
        assertThat(options(release, Map.of(), "-c router.conf").contains("-XX:Tier2ProfileDelayFactor=20"))
                .isEqualTo(given);
    }

    @Test
    void everyRouterTrimsItsNativeHeap() throws Exception {
        assertThat(options(25, Map.of(), "-c router.conf")).contains("-XX:TrimNativeHeapInterval=5000");
    }

    @Test
    void anOlderJavaIsRefusedWithTheRequiredVersion() throws Exception {
        assertThat(start(21, Map.of(), "-c router.conf").assertStatus(1).errors())
                .contains("too old", "needs Java 25");
    }

    private List<String> options(int javaRelease, Map<String, String> environment, String arguments)
            throws IOException, InterruptedException {
        return start(javaRelease, environment, arguments)
                .assertStatus(0)
                .output()
                .lines()
                .toList();
    }

    private CommandResult start(int javaRelease, Map<String, String> environment, String arguments)
            throws IOException, InterruptedException {
        Path java = Files.createDirectories(directory.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"" + javaRelease + "\"\n");
        ProcessBuilder script = new ProcessBuilder(
                Distribution.home().resolve("bin/peerlink-server").toString());
        script.command().addAll(List.of(arguments.split(" ")));
        script.environment().keySet().retainAll(List.of("PATH"));
        script.environment().put("JAVA_HOME", directory.toString());
        script.environment().putAll(environment);
        return CommandResult.run(script, directory, new byte[0]);
    }
}
