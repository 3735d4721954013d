package io.peerlink.cli.bench.load;

import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.identity.Identity;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Connects the peers of one benchmark run. Their names have a random prefix, so that runs do not affect each other. */
final class BenchPeers {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<String> servers;
    private final RouterTrust trust;
    private final String prefix = "bench-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt()) + "-";

    BenchPeers(List<String> servers, RouterTrust trust) {
        this.servers = servers;
        this.trust = trust;
    }

    String name(String suffix) {
        return prefix + suffix;
    }

    PeerLinkClient connect(String suffix) {
        return PeerLinkClient.builder()
                .servers(servers)
                .trust(trust)
                .identity(Identity.generate(name(suffix)))
                .maxInFlight(LoadBench.UNSETTLED_MAX)
                .maxBufferedBytes(Long.MAX_VALUE)
                .connectTimeout(TIMEOUT)
                .requestTimeout(TIMEOUT)
                .agent("peerlink-bench")
                .build()
                .connect();
    }
}
