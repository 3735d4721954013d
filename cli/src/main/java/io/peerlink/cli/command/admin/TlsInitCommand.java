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

/** {@code peerlink tls init}. */
@Command(
        name = "init",
        header = "Create a cluster's certificate authorities and router certificates.",
        description = {
            "%nWrites two CAs to DIR: ca.pem for client connections and raft-ca.pem for connections between routers.",
            "Also writes one directory per HOST with all the files that its router needs. Give ca.pem to clients",
            "(--ca). Keep ca.key and raft-ca.key off the routers: anyone who has them can impersonate any router.",
            "Existing CAs are never overwritten."
        })
final class TlsInitCommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "DIR",
            description = "output directory; created if missing, and must not contain CAs")
    private Path directory = Path.of("");

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "HOST[,NAME...]",
            description = "a router's host as in the routers list, and any other names and addresses of it")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "825d",
            description = "how long the routers' certificates are valid (default: ${DEFAULT-VALUE})")
    private Duration valid = Duration.ofDays(825);

    @Override
    public Integer call() throws IOException, GeneralSecurityException {
        List<List<String>> named =
                hosts.stream().map(ClusterCertificates::hostNames).toList();
        ClusterCertificates created = ClusterCertificates.create(directory);
        for (List<String> host : named) {
            TlsCommand.printInstructions(created.issue(host, valid, false));
        }
        System.out.println("# for clients: --ca " + created.authority().toAbsolutePath());
        return ExitCode.OK.number();
    }
}
