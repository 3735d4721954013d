package io.peerlink.integration.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every package is documented and that no source file defers work to a note. */
final class TidyTest {
    private final List<String> findings = new ArrayList<>();

    @Test
    void everyPackageHasAPackageInfo() throws IOException {
        Set<Path> missing = new TreeSet<>();
        for (Path source : sources()) {
            if (source.toString().contains("/src/main/") && !Files.exists(source.resolveSibling("package-info.java"))) {
                missing.add(source.getParent());
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void noSourceFileHasADeferredWorkMarker() throws IOException {
        for (Path source : sources()) {
            if (Files.readString(source).matches("(?s).*\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b.*")) {
                findings.add(source + " has a note to do something later");
            }
        }
        assertThat(findings).isEmpty();
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> tree = Files.walk(Checkout.root(), 15)) {
            List<Path> sources = tree.filter(path -> path.toString().endsWith(".java"))
                    .filter(path -> path.toString().contains("/src/"))
                    .filter(path -> !path.toString().contains("/target/"))
                    .toList();
            assertThat(sources).hasSizeGreaterThan(50);
            return sources;
        }
    }
}
