package io.peerlink.integration.compatibility;

import io.peerlink.integration.support.Distribution;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The distribution of a release, which {@code -Dpeerlink.release} names. */
record Release(Path home) {
    static Release given() {
        String home = Objects.requireNonNull(
                System.getProperty("peerlink.release"), "set -Dpeerlink.release to the release's distribution");
        return new Release(Path.of(home).toAbsolutePath());
    }

    /** Runs a test class on the release's jars. */
    ProcessBuilder java(Class<?> main, List<String> arguments) {
        String classPath = Distribution.checkout().resolve("tests-integration/target/test-classes")
                + File.pathSeparator
                + home.resolve("lib/*");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath,
                main.getName());
        command.command().addAll(arguments);
        return command;
    }

    /** Runs a script of {@code tests-integration/js}, whose first argument is the release's JavaScript client. */
    ProcessBuilder node(String script, List<String> arguments) {
        ProcessBuilder command = new ProcessBuilder(
                "node",
                Distribution.checkout()
                        .resolve("tests-integration/js")
                        .resolve(script)
                        .toString(),
                home.resolve("client/js").toString());
        command.command().addAll(arguments);
        return command;
    }
}
