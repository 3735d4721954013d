package io.peerlink.integration.docs;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive is complete. {@code tests-integration/acceptance/run} runs the programs and clients in it. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class ReleaseArchiveIT {

    private static final String NAME = "peerlink-" + System.getProperty("peerlink.version");
    private static final Path SLIM = Distribution.checkout().resolve("bin/target/" + NAME + "-slim.tar.gz");
    private static final long SLIM_BYTES_MAX = 95_000_000;

    /** The checkout's directories that the archive holds, except for the clients' own tests. */
    private static final List<String> SHIPPED = List.of(
            "client/js",
            "client/python",
            "client/spring-example",
            "conf",
            "docs",
            "ops",
            ":!client/js/test",
            ":!client/python/tests");

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireTheArchives() {
        Distribution.requireReleaseArtifacts();
    }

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
    void itHasEverySourceFileOfTheClientsAndNoBuildOutput() throws Exception {
        List<String> git =
                new ArrayList<>(List.of("git", "-C", Distribution.checkout().toString()));
        git.addAll(List.of("ls-files", "--cached", "--others", "--exclude-standard"));
        git.addAll(SHIPPED);
        List<String> sources = run(git.toArray(String[]::new)).lines().toList();

        assertThat(files(SLIM))
                .filteredOn(file -> file.matches("(client|conf|docs|ops)/.*"))
                .containsExactlyInAnyOrderElementsOf(sources);
    }

    @Test
    void itStaysWithinItsSize() throws IOException {
        assertThat(Files.size(SLIM)).isLessThanOrEqualTo(SLIM_BYTES_MAX);
    }

    @Test
    void theInstallationStepsNameThisVersion() throws IOException {
        for (String page : List.of("docs/installation.md", "docs/operating.md")) {
            String text = Files.readString(Distribution.checkout().resolve(page));

            assertThat(Pattern.compile("peerlink-\\d+\\.\\d+\\.\\d+")
                            .matcher(text)
                            .results()
                            .map(MatchResult::group))
                    .as(page)
                    .containsOnly(NAME);
        }
    }

    @Test
    @Tag("long")
    void itCreatesClassArchivesThatTheJvmUses() throws Exception {
        Path home = unpack();
        String peerlink = home.resolve("bin/peerlink").toString();

        run(home.resolve("bin/peerlink-server").toString(), "optimize");

        assertThat(run("env", "PEERLINK_JAVA_OPTS=-verbose:class", peerlink, "help"))
                .contains("io.peerlink.cli.PeerLinkCli source: shared objects file");
    }

    private Path unpack() throws IOException, InterruptedException {
        run("tar", "-xzf", SLIM.toString());
        return directory.resolve(NAME);
    }

    /** Returns the paths of an archive's files, below its top directory. */
    private List<String> files(Path archive) throws IOException, InterruptedException {
        return run("tar", "-tzf", archive.toString())
                .lines()
                .filter(entry -> !entry.endsWith("/"))
                .map(entry -> entry.substring(NAME.length() + 1))
                .toList();
    }

    private String run(String... command) throws IOException, InterruptedException {
        return CommandResult.run(new ProcessBuilder(command), directory, new byte[0], LONG_PATIENCE)
                .assertStatus(0)
                .output();
    }
}
