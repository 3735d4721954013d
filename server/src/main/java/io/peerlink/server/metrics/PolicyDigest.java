package io.peerlink.server.metrics;

import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A checksum of the settings that each router enforces for its own clients, and that must therefore be equal on all routers. The metrics
 * port is unauthenticated, so no secret contributes to it. Neither does anything that depends on the machine.
 */
final class PolicyDigest {
    private PolicyDigest() {}

    /** Returns 32 bits, which a gauge holds exactly. Resolves host names. */
    static long of(ServerConfig config) {
        List<Object> values = new ArrayList<>(limits(config.limits()));
        values.add(config.registration());
        values.add(config.retention().max());
        config.access().issuers().stream()
                .sorted(Comparator.comparing(Issuer::name))
                .forEach(issuer -> values.addAll(issuer(issuer)));
        CRC32C checksum = new CRC32C();
        values.forEach(value -> checksum.update((value + "\0").getBytes(StandardCharsets.UTF_8)));
        return checksum.getValue();
    }

    /** Omits {@code limits.sessions}, which follows the router's memory. */
    private static List<Object> limits(ServerConfig.Limits limits) {
        return List.of(
                limits.bodyBytes(),
                limits.unsettledRequests(),
                limits.ttl(),
                limits.sessionsPerPeer(),
                limits.sendsPerSecond(),
                limits.deliveriesPerSecond(),
                limits.registrationsPerSecond(),
                limits.sessionsPerSecond(),
                limits.inboxMessages(),
                limits.inboxBytes(),
                limits.groupsPerPeer(),
                limits.membersPerGroup(),
                limits.invitationsPerPeer(),
                limits.blockedPerPeer(),
                limits.tokensPerPeer(),
                limits.schedulesPerPeer(),
                limits.scheduleBytesPerPeer(),
                limits.attachTimeout(),
                limits.editWindow());
    }

    private static List<Object> issuer(Issuer issuer) {
        return List.of(
                issuer.name(),
                issuer.iss(),
                issuer.audience(),
                names(issuer.algorithms()),
                keys(issuer.keys()),
                issuer.nameClaim(),
                issuer.deriveNames(),
                issuer.reservedPrefix(),
                issuer.scopeClaim(),
                names(issuer.scopes()),
                issuer.confined());
    }

    private static List<String> names(List<? extends Enum<?>> values) {
        return values.stream().map(Enum::name).distinct().sorted().toList();
    }

    private static String keys(Issuer.Keys keys) {
        if (keys instanceof Issuer.StaticKey fixed) {
            return HexFormat.of().formatHex(fixed.key().getEncoded());
        }
        // The rest of the URL could hold a secret.
        return keys instanceof Issuer.Jwks jwks ? jwks.url().getHost() : "";
    }
}
