package io.peerlink.integration.structure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the root has no stray file, that every package is documented, and that no source file defers work to a note. */
final class TidyTest {
    private static final Set<String> ROOT = Set.of(
            ".ci",
            ".dockerignore",
            ".editorconfig",
            ".gitignore",
            ".mvn",
            "CHANGELOG.md",
            "CONTRIBUTING.md",
            "LICENSE",
            "README.md",
            "SECURITY.md",
            "bin",
            "cli",
            "client",
            "conf",
            "docs",
            "ops",
            "pom.xml",
            "server",
            "statemachine",
            "tests-integration");

    private final List<String> findings = new ArrayList<>();

    /** A file that Git ignores, such as an editor's settings or a local router's data, is not stray. */
    @Test
    void theRootHoldsOnlyListedFiles() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Checkout.root().resolve(".git")), "this is not a Git checkout");
        Process git = new ProcessBuilder(
                        "git", "-c", "safe.directory=*", "ls-files", "-z", "--cached", "--others", "--exclude-standard")
                .directory(Checkout.root().toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String files = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(git.waitFor()).isZero();
        assertThat(Stream.of(files.split("\0"))
                        .map(file -> file.replaceFirst("(?s)/.*", ""))
                        .distinct())
                .contains("pom.xml")
                .isSubsetOf(ROOT);
    }

    @Test
    void everyPackageHasAPackageInfo() throws IOException {
        Set<Path> missing = new TreeSet<>();
        for (Path source : Checkout.javaSources()) {
            if (source.toString().contains("/src/main/") && !Files.exists(source.resolveSibling("package-info.java"))) {
                missing.add(source.getParent());
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void noSourceFileHasADeferredWorkMarker() throws IOException {
        for (Path source : Checkout.javaSources()) {
            if (Files.readString(source).matches("(?s).*\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b.*")) {
                findings.add(source + " has a note to do something later");
            }
        }
        assertThat(findings).isEmpty();
    }
}
