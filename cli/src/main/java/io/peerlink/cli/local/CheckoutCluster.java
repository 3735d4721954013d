package io.peerlink.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Detects the local cluster that {@code bin/cluster} manages. The start scripts pass its directory in a system property. */
public final class CheckoutCluster {
    private static final String DIRECTORY = "peerlink.local.cluster";
    private static final int ROUTERS = 3;

    private CheckoutCluster() {}

    /**
     * Returns the local cluster's CA certificate, if the cluster uses TLS and all of these addresses belong to it.
     *
     * @param servers addresses as host:port
     */
    public static Optional<Path> authority(List<String> servers) {
        return belongsToCluster(servers) && Files.exists(authority()) ? Optional.of(authority()) : Optional.empty();
    }

    /** Returns true if all of these addresses belong to the local cluster and it does not use TLS. */
    public static boolean isPlain(List<String> servers) {
        return belongsToCluster(servers) && !Files.exists(authority());
    }

    private static Path authority() {
        return Path.of(System.getProperty(DIRECTORY, ""), "tls", "ca.pem");
    }

    private static boolean belongsToCluster(List<String> servers) {
        String where = System.getProperty(DIRECTORY, "");
        if (where.isEmpty()) {
            return false;
        }
        try {
            int base = Integer.parseInt(
                    Files.readString(Path.of(where, "base-port")).strip());
            return servers.stream().allMatch(server -> belongsToCluster(base, server));
        } catch (IOException | NumberFormatException e) {
            // Treat a partly created or partly deleted cluster as absent.
            return false;
        }
    }

    private static boolean belongsToCluster(int base, String server) {
        for (int i = 1; i <= ROUTERS; i++) {
            if (server.equals(RouterPlacement.LOOPBACK.host() + ":" + (base + i))) {
                return true;
            }
        }
        return false;
    }
}
