package io.peerlink.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive works on its own, wherever it is unpacked. */
@Tag("parallel")
@Tag("extended")
final class ReleaseArchiveIT {
    /** {@code optimize} needs about a minute of CPU time, and other tests share the cores. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    @TempDir
    private Path directory;

    @Test
    void itHasTheContractsAndNoDeadLinks() throws Exception {
        Path home = unpack();

        assertThat(home.resolve("proto/peerlink/v1/session.proto")).isNotEmptyFile();
        assertThat(home.resolve("openapi.json")).isNotEmptyFile();
        try (Stream<Path> tree = Files.walk(home)) {
            List<Path> files = tree.toList();
            assertThat(files).noneMatch(file -> file.toString().matches(".*\\.(jsa|aot)"));
            assertThat(LinksTest.checkAll(files.stream()
                            .filter(file -> file.toString().endsWith(".md"))
                            .toList()))
                    .isGreaterThan(100);
        }
        assertThat(run(home.resolve("bin/peerlink").toString(), "help")).contains("demo");
    }

    @Test
    @Tag("long")
    void itRunsTheDemoAndCreatesClassArchivesThatTheJvmUses() throws Exception {
        Path home = unpack();
        String peerlink = home.resolve("bin/peerlink").toString();

        run(peerlink, "demo");
        run(home.resolve("bin/peerlink-server").toString(), "optimize");

        assertThat(run("env", "PEERLINK_JAVA_OPTS=-verbose:class", peerlink, "help"))
                .contains("io.peerlink.cli.PeerLinkCli source: shared objects file");
    }

    private Path unpack() throws IOException, InterruptedException {
        String name = "peerlink-" + System.getProperty("peerlink.version");
        run(
                "tar",
                "-xzf",
                Distribution.checkout()
                        .resolve("bin/target/" + name + ".tar.gz")
                        .toString());
        return directory.resolve(name);
    }

    private String run(String... command) throws IOException, InterruptedException {
        return CommandResult.run(new ProcessBuilder(command), directory, new byte[0], TIMEOUT)
                .assertStatus(0)
                .output();
    }
}
