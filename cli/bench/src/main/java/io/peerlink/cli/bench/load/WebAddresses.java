package io.peerlink.cli.bench.load;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Pairs the client addresses of the routers with their web addresses. */
final class WebAddresses {
    private static final int PORT_MAX = 65_535;

    private WebAddresses() {}

    /** Returns the leader's web address. Both lists contain host:port for the same routers, in the same order. */
    static URI ofLeader(List<String> servers, List<String> webServers, RouterTrust trust) {
        if (webServers.size() != servers.size()) {
            throw usage("--web-servers must have one address for each address in --servers, in the same order");
        }
        for (int i = 0; i < servers.size(); i++) {
            // The decision to allow plain text was made for the hosts in --servers.
            if (!parse(webServers.get(i))
                    .getHost()
                    .equalsIgnoreCase(parse(servers.get(i)).getHost())) {
                throw usage(webServers.get(i) + " in --web-servers must have the same host as " + servers.get(i));
            }
        }
        String unreachable = "";
        try (ClusterClient cluster = new ClusterClient(Duration.ofSeconds(10), trust)) {
            for (int i = 0; i < servers.size(); i++) {
                try {
                    if (cluster.leadership(servers.get(i)).ready()) {
                        return parse(webServers.get(i));
                    }
                } catch (PeerLinkException e) {
                    unreachable = " (" + e.getMessage() + ")";
                }
            }
        }
        throw new CliException(
                ExitCode.UNAVAILABLE,
                "UNAVAILABLE",
                "no leader among " + String.join(",", servers) + unreachable,
                "HTTP and WebSocket senders need the leader's addresses in --servers and --web-servers");
    }

    private static URI parse(String hostPort) {
        URI address = URI.create("//" + hostPort);
        if (address.getHost() == null || address.getPort() < 1 || address.getPort() > PORT_MAX) {
            throw usage(hostPort + " must have the form HOST:PORT");
        }
        return address;
    }

    private static CliException usage(String message) {
        return new CliException(ExitCode.USAGE, "USAGE", message, "");
    }
}
