package io.peerlink.integration.compatibility;

import io.peerlink.integration.support.Distribution;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The distribution of a release, which {@code -Dpeerlink.release} names. */
record Release(Path home) {
    static Release given() {
        String home = Objects.requireNonNull(
                System.getProperty("peerlink.release"), "set -Dpeerlink.release to the release's distribution");
        return new Release(Path.of(home).toAbsolutePath());
    }

    /** False for 0.1.0, which also has no relay, queues or failed messages. */
    boolean hasHttpApi() {
        return Files.exists(home.resolve("openapi.json"));
    }

    /** Runs a test class on the release's jars. */
    ProcessBuilder java(Class<?> main, List<String> arguments) {
        String classPath = Distribution.checkout().resolve("tests-integration/target/test-classes")
                + File.pathSeparator
                + home.resolve("lib/*");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", classPath, main.getName());
        command.command().addAll(arguments);
        return command;
    }

    /** Runs a script of {@code tests-integration/js}, whose first argument is the release's JavaScript client. */
    ProcessBuilder node(String script, List<String> arguments) {
        ProcessBuilder command = new ProcessBuilder(
                "node",
                "--experimental-websocket",
                Distribution.checkout()
                        .resolve("tests-integration/js")
                        .resolve(script)
                        .toString(),
                home.resolve("client/js").toString());
        command.command().addAll(arguments);
        return command;
    }

    /** Runs a script of {@code client/python/tests} with the release's Python client, if it has one. */
    Optional<ProcessBuilder> python(String script, String argument) {
        Path sources = home.resolve("client/python/src");
        ProcessBuilder command = new ProcessBuilder(
                "python3",
                "-B",
                Distribution.checkout()
                        .resolve("client/python/tests")
                        .resolve(script)
                        .toString(),
                argument);
        command.environment().put("PYTHONPATH", sources.toString());
        return Files.exists(sources) ? Optional.of(command) : Optional.empty();
    }
}
