package io.peerlink.cli.command.cluster;

import io.peerlink.cli.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink config}. It delegates to {@code peerlink-server}, which inherits this process's environment. */
@Command(
        name = "config",
        header = "Show or check a router's configuration.",
        description = "%nSame as: peerlink-server config ...")
public final class ConfigCommand implements Runnable {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                Objects.requireNonNull(spec).commandLine(), "config needs a command: show or check");
    }

    @Command(
            name = "show",
            header = "Print the effective value of every configuration key.",
            description = {
                "%nThe file overrides the built-in defaults. Environment variables such as PEERLINK_TICK override the",
                "file."
            })
    int show(
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "FILE",
                            description = "a router's configuration file (default: none)")
                    @Nullable Path config,
            @Option(names = "--origin", description = "also show where each value comes from") boolean origin)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("show"));
        if (config != null) {
            arguments.addAll(List.of("-c", config.toString()));
        }
        if (origin) {
            arguments.add("--origin");
        }
        return run(arguments);
    }

    @Command(
            name = "check",
            header = "Validate a configuration file and report all errors.",
            description = {
                "%nEach error shows its line, the allowed range and the default. Certificates, keys and CA files",
                "are also loaded and checked. Exits with 2 if there are errors."
            })
    int check(@Parameters(paramLabel = "FILE", description = "a router's configuration file") Path file)
            throws IOException, InterruptedException {
        return run(List.of("check", file.toString()));
    }

    private static int run(List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(LocalCluster.home().resolve("bin/peerlink-server").toString(), "config"));
        command.addAll(arguments);
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
