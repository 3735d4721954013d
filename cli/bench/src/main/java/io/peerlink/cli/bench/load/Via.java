package io.peerlink.cli.bench.load;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.Leadership;
import java.time.Duration;
import java.util.List;

/** How a benchmark's senders and receivers reach the cluster. */
enum Via {
    /** gRPC to the leader. */
    DIRECT,
    /** gRPC to one follower, which forwards the commands to the leader. */
    RELAY,
    /** Senders use the leader's HTTP API. All other clients use gRPC to the leader. */
    HTTP,
    /** Senders use WebSocket sessions on the leader. All other clients use gRPC to the leader. */
    WEBSOCKET;

    boolean usesWebPort() {
        return this == HTTP || this == WEBSOCKET;
    }

    /** The addresses that the gRPC clients are given. */
    List<String> servers(List<String> routers, RouterTrust trust) {
        return switch (this) {
            case DIRECT, HTTP, WEBSOCKET -> routers;
            case RELAY -> List.of(follower(routers, trust));
        };
    }

    private static String follower(List<String> routers, RouterTrust trust) {
        try (ClusterClient cluster = new ClusterClient(Duration.ofSeconds(10), trust)) {
            for (String address : routers) {
                Leadership router = cluster.leadership(address);
                if (router.leader()
                        .filter(leader -> !leader.routerId().equals(router.routerId()))
                        .isPresent()) {
                    return address;
                }
            }
        }
        throw new CliException(
                ExitCode.UNAVAILABLE,
                "UNAVAILABLE",
                "no follower among " + String.join(",", routers),
                "--via relay needs the address of a follower in --servers");
    }
}
