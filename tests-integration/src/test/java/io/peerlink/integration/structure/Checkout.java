package io.peerlink.integration.structure;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Locates the source tree. */
public final class Checkout {
    private static final Set<String> NOT_SOURCE = Set.of(".git", "node_modules", "target");

    private Checkout() {}

    /** Returns the directory that holds all modules. */
    public static Path root() {
        Path candidate = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(candidate.resolve("tests-integration"))) {
            candidate = candidate.getParent();
            if (candidate == null) {
                throw new IllegalStateException("not run inside the checkout");
            }
        }
        return candidate;
    }

    /** Returns every Java source file, without generated ones. */
    static List<Path> javaSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(root(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return NOT_SOURCE.contains(String.valueOf(directory.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java") && file.toString().contains("/src/")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        if (sources.isEmpty()) {
            throw new IllegalStateException(root() + " has no Java sources");
        }
        return sources;
    }
}
