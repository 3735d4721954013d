package io.peerlink.cli.connect;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** The back end through which an operator imports and exports. Its key is on the operator's machine. */
public final class ImportBackEnd {
    private static final String SUFFIX = "-import";
    private static final int NAME_LENGTH_MAX = 64;
    private static final Duration INVITE_TTL = Duration.ofMinutes(10);

    private ImportBackEnd() {}

    /** Registers the back end unless it exists, grants it the issuer, and returns its clients. */
    public static PeerClients prepare(OperatorClients operator, String issuer) {
        String name = name(issuer);
        ClusterAdmin admin = operator.admin();
        PeerClients peers = new PeerClients(operator.routers(), operator.timeout(), name);
        ClientBuilder builder;
        if (!isRegistered(admin, name)) {
            String code = admin.createInvite(Optional.of(name), INVITE_TTL).code();
            builder = peers.newPeer(name).inviteCode(code);
        } else if (Identity.exists(Identity.defaultDirectory(), name)) {
            builder = peers.existingPeer(name);
        } else {
            throw new CliException(
                    ExitCode.NOT_AUTHORISED,
                    "BAD_IDENTITY",
                    name + " is registered, but its key is not on this machine",
                    "run peerlink admin lock " + name + ", and then peerlink register " + name
                            + " --new-key --invite CODE");
        }
        // Only a name whose key is ours may get the grant.
        try (PeerLinkClient client = builder.build()) {
            client.connect();
        }
        admin.grantBackEnd(name, Optional.of(issuer));
        return peers;
    }

    private static String name(String issuer) {
        int length = Math.min(issuer.length(), NAME_LENGTH_MAX - SUFFIX.length());
        return issuer.substring(0, length).toLowerCase(Locale.ROOT) + SUFFIX;
    }

    private static boolean isRegistered(ClusterAdmin admin, String name) {
        return admin.inspection().peers(name, "", 1).items().stream()
                .anyMatch(peer -> peer.name().equals(name));
    }
}
