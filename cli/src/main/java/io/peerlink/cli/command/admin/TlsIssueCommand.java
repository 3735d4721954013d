package io.peerlink.cli.command.admin;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.tls.ClusterCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code peerlink tls issue}. */
@Command(
        name = "issue",
        header = "Issue certificates for new routers, or renew existing ones.",
        description =
                "%nSigns with the CAs in DIR. A running router reloads new files within a second, without a restart.")
final class TlsIssueCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DIR", description = "the directory created by peerlink tls init")
    private Path directory = Path.of("");

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "HOST[,NAME...]",
            description = "a router's host, and any other names and addresses of it")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "825d",
            description = "how long the certificates are valid (default: ${DEFAULT-VALUE})")
    private Duration valid = Duration.ofDays(825);

    @Option(names = "--replace", description = "replace existing certificates, keeping the names in them")
    private boolean replace;

    @Override
    public Integer call() throws IOException, GeneralSecurityException {
        List<List<String>> named =
                hosts.stream().map(ClusterCertificates::hostNames).toList();
        ClusterCertificates cluster = ClusterCertificates.open(directory);
        for (List<String> host : named) {
            TlsCommand.printInstructions(cluster.issue(host, valid, replace));
        }
        return ExitCode.OK.number();
    }
}
