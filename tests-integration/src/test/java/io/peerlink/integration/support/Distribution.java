package io.peerlink.integration.support;

import io.peerlink.integration.structure.Checkout;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Locates the assembled distribution. */
public final class Distribution {
    private Distribution() {}

    /** Returns the root of the source tree. */
    public static Path checkout() {
        return Checkout.root();
    }

    /** Returns the distribution directory, which holds {@code bin/}, {@code lib/} and {@code conf/}. */
    public static Path home() {
        Path home = checkout().resolve("bin/target/dist");
        if (!Files.isDirectory(home.resolve("lib"))) {
            throw new IllegalStateException(home + " is missing: build with -pl bin -am package first");
        }
        return home;
    }

    /** Returns the command that runs a test class on the distribution's jars. */
    public static List<String> java(Class<?> main, String jvmOption) {
        String classPath = String.join(
                File.pathSeparator,
                checkout().resolve("tests-integration/target/test-classes").toString(),
                home().resolve("lib/*").toString(),
                home().resolve("lib/cli/*").toString());
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                jvmOption,
                "-cp",
                classPath,
                main.getName());
    }

    /** Skips the test with a notice if the build omitted the archives, the SBOM and the class archives. */
    public static void requireReleaseArtifacts() {
        Tools.require(
                !Boolean.getBoolean("peerlink.release-artifacts.skipped"),
                "the build made no release artifacts; add -Pextended");
    }

    /** Returns the directory for test output. */
    public static Path scratch() {
        return checkout().resolve("tests-integration/target/it");
    }
}
