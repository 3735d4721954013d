package io.peerlink.integration.support;

import io.peerlink.integration.structure.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;

/** The assembled distribution: what users start. */
public final class Distribution {
    private Distribution() {}

    /** The source tree's root: the directory that holds all modules. */
    public static Path checkout() {
        return Checkout.root();
    }

    /** Its root; holds {@code bin/}, {@code lib/} and {@code conf/}. */
    public static Path home() {
        Path home = checkout().resolve("bin/target/dist");
        if (!Files.isDirectory(home.resolve("lib"))) {
            throw new IllegalStateException(home + " is missing: build with -pl bin -am package first");
        }
        return home;
    }

    /** A directory for what tests leave behind. */
    public static Path scratch() {
        return checkout().resolve("tests-integration/target/it");
    }
}
