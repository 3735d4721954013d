package io.peerlink.cli.connect;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.local.CheckoutCluster;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.home.UserDirectories;
import io.peerlink.client.identity.KnownRouters;
import io.peerlink.client.session.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Chooses how a command authenticates the routers.
 *
 * @param authority the file from {@code --ca}; empty without that option
 */
public record TrustPolicy(List<String> servers, String authority, boolean tls, boolean insecure) {
    /**
     * Returns how to authenticate routers. In order of precedence: the CA from {@code --ca}; the settings of this checkout's local cluster;
     * trust on first use, if requested or if one of the routers is already pinned; plain text.
     *
     * @throws CliException if plain text would leave this machine and {@code --insecure} is not set
     */
    public RouterTrust trust() {
        if (!authority.isEmpty()) {
            return loadAuthority(authority);
        }
        Optional<Path> localAuthority = CheckoutCluster.authority(servers);
        if (localAuthority.isPresent()) {
            return RouterTrust.authority(localAuthority.get());
        }
        if (!tls && CheckoutCluster.isPlain(servers)) {
            // Ignore pinned certificates: they may belong to an earlier cluster on the same ports.
            return RouterTrust.plainText();
        }
        if (tls || hasKnownRouter()) {
            return RouterTrust.firstSight(KnownRouters.defaultFile());
        }
        if (!insecure) {
            requireLoopback();
        }
        return RouterTrust.plainText();
    }

    private static RouterTrust loadAuthority(String authority) {
        try {
            return RouterTrust.authority(Path.of(authority));
        } catch (IllegalArgumentException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    String.valueOf(e.getMessage()),
                    "set --ca (or PEERLINK_CA) to the cluster's ca.pem, created by peerlink tls init");
        }
    }

    private boolean hasKnownRouter() {
        if (UserDirectories.ofProcess().data().isEmpty()) {
            return false;
        }
        KnownRouters known = new KnownRouters(KnownRouters.defaultFile());
        return servers.stream().anyMatch(server -> known.fingerprint(server).isPresent());
    }

    private void requireLoopback() {
        for (String server : servers) {
            if (!isLoopback(Endpoint.of(server).host())) {
                throw new CliException(
                        ExitCode.USAGE,
                        "USAGE",
                        "refusing to connect to " + server + " without TLS: the traffic could be read and forged",
                        "add --ca FILE (the cluster's ca.pem) or --tls; on a trusted network, add --insecure");
            }
        }
    }

    private static boolean isLoopback(String host) {
        try {
            return Arrays.stream(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
