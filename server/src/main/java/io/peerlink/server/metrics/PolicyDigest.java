package io.peerlink.server.metrics;

import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.config.SignInSettings;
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
    private static final int MANAGED_GROUPS_DEFAULT = 100_000;
    private static final int CHANNEL_MEMBERS_DEFAULT = 100_000;

    private PolicyDigest() {}

    /** Returns 32 bits, which a gauge holds exactly. Resolves host names. */
    static long of(ServerConfig config) {
        List<Object> values = new ArrayList<>(limits(config.limits()));
        values.add(config.registration());
        values.add(config.retention().max());
        config.access().issuers().stream()
                .sorted(Comparator.comparing(Issuer::name))
                .forEach(issuer -> values.addAll(issuer(issuer)));
        values.addAll(optionalSettings(config));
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
                issuer.deriveNames() != Issuer.DeriveNames.NEVER,
                issuer.reservedPrefix(),
                issuer.scopeClaim(),
                names(issuer.scopes()),
                issuer.confined());
    }

    /** These count only if they are set. The digest must equal that of the last release, or a rolling upgrade would raise an alert. */
    private static List<Object> optionalSettings(ServerConfig config) {
        List<Object> values = new ArrayList<>();
        if (config.limits().managedGroupsPerPeer() != MANAGED_GROUPS_DEFAULT) {
            values.add(config.limits().managedGroupsPerPeer());
        }
        if (config.limits().membersPerChannel() != CHANNEL_MEMBERS_DEFAULT) {
            values.add(List.of("members-per-channel", config.limits().membersPerChannel()));
        }
        config.access().issuers().stream()
                .filter(issuer -> !issuer.rules().equals(Issuer.UserRules.NONE)
                        || issuer.deriveNames() == Issuer.DeriveNames.ALWAYS)
                .sorted(Comparator.comparing(Issuer::name))
                .forEach(issuer -> {
                    Issuer.UserRules rules = issuer.rules();
                    values.addAll(List.of(
                            issuer.name(),
                            issuer.deriveNames(),
                            rules.sendsPerMinute(),
                            rules.isolated(),
                            rules.fixedProfiles(),
                            rules.emojiReactions()));
                    if (!rules.quota().equals(Issuer.UserRules.NONE.quota())) {
                        values.add(List.of(
                                rules.quota().bytesPerDay(), rules.quota().roomsPerDay()));
                    }
                    if (rules.joinsPublicGroups()) {
                        values.add("join-public-groups");
                    }
                    if (rules.managesRooms()) {
                        values.add("manage-rooms");
                    }
                    Issuer.ChangeRules changes = rules.changes();
                    if (!changes.equals(Issuer.ChangeRules.NONE)) {
                        values.addAll(List.of(
                                changes.editWindow(),
                                changes.retractWindow(),
                                changes.reactions().stream().sorted().toList()));
                    }
                });
        config.access().issuers().stream()
                .filter(Issuer::acceptsUnverified)
                .map(Issuer::name)
                .sorted()
                .forEach(name -> values.add(List.of("accept-unverified", name)));
        config.access().issuers().stream()
                .sorted(Comparator.comparing(Issuer::name))
                .forEach(issuer -> issuer.signIn()
                        .ifPresent(signIn -> values.add(List.of(
                                "sign-in",
                                issuer.name(),
                                signIn.linkLifetime(),
                                signIn.provider()
                                        .map(provider -> List.of(provider.clientId(), provider.lifetime()))))));
        config.access().issuers().stream()
                .sorted(Comparator.comparing(Issuer::name))
                .forEach(issuer -> issuer.provider()
                        .map(SignInSettings.Provider::admit)
                        .filter(admit -> admit.everyone() || !admit.domains().isEmpty())
                        .ifPresent(admit ->
                                values.add(List.of("admit", issuer.name(), admit.everyone(), admit.domains()))));
        config.access().issuers().stream()
                .filter(config.notifications()::signsInByMail)
                .map(Issuer::name)
                .sorted()
                .forEach(name -> values.add(List.of("mail", name)));
        return values;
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
