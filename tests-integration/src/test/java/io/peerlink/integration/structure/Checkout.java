package io.peerlink.integration.structure;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the source tree. */
public final class Checkout {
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
}
