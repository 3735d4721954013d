package io.peerlink.cli.command.admin;

import io.peerlink.cli.tls.ClusterCertificates;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code peerlink tls}. */
@Command(
        name = "tls",
        header = "Create TLS certificates for a cluster.",
        subcommands = {TlsInitCommand.class, TlsIssueCommand.class, HelpCommand.class})
public final class TlsCommand implements Runnable {
    /** The directory that docs/installation.md uses. */
    private static final Path ON_ROUTER = Path.of("/etc/peerlink");

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(Objects.requireNonNull(spec).commandLine(), "tls needs a command: init or issue");
    }

    /** Prints how to install a host's files. The paths refer to the copy on that host, because the CAs are usually kept elsewhere. */
    static void printInstructions(Path host) {
        System.out.println("# for " + host.getFileName() + ": copy " + host.toAbsolutePath() + " there as " + ON_ROUTER
                + ", and put into the configuration:");
        System.out.print(ClusterCertificates.configuration(ON_ROUTER));
    }
}
