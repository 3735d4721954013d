package io.peerlink.cli.connect;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.text.IssuerNames;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

/**
 * Creates the clients that act as a peer, with a key from this machine or with {@code PEERLINK_TOKEN}.
 *
 * @param id the name from {@code --id}, as typed; empty without that option
 */
public record PeerClients(TrustPolicy routers, Duration timeout, String id) {
    private static final Duration NAME_TIMEOUT = Duration.ofSeconds(5);

    /** Returns {@code --id}, or throws a usage error if it is missing. */
    public String requireId() {
        if (id.isEmpty()) {
            throw new CliException(ExitCode.USAGE, "USAGE", "no peer name given", "add --id NAME, or set PEERLINK_ID");
        }
        return id;
    }

    /** Returns a client builder for a peer whose key is on this machine. */
    public ClientBuilder existingPeer(String name) {
        if (!Identity.exists(Identity.defaultDirectory(), name)) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    "NOT_REGISTERED",
                    "no key for " + name + " on this machine",
                    "register first: peerlink register --id " + name);
        }
        return peer(Identity.load(Identity.defaultDirectory(), name)).registerIfUnknown(false);
    }

    /** Returns a client builder that registers the name if it is free. Creates a key if there is none. */
    public ClientBuilder newPeer(String name) {
        return peer(Identity.loadOrCreate(Identity.defaultDirectory(), name)).registerIfUnknown(true);
    }

    /** Returns a client builder for the given key. */
    public ClientBuilder peer(Identity identity) {
        return client().identity(identity);
    }

    /** Returns a client for {@code PEERLINK_TOKEN}, or empty if that is not set. */
    public Optional<ClientBuilder> tokenHolder() {
        return Secrets.peerToken().map(this::tokenClient);
    }

    /**
     * Returns these settings with the name of the JWT in {@code PEERLINK_TOKEN}, if it needs one. It waits for the cluster without a limit,
     * and returns empty if {@code stop} completes first.
     */
    public Optional<PeerClients> awaitName(Future<?> stop) {
        Optional<String> jwt = unnamedJwt();
        return jwt.isEmpty()
                ? Optional.of(this)
                : ClusterWait.untilAvailable(limit -> named(askName(jwt.get(), NAME_TIMEOUT)), stop);
    }

    /** Like {@link #awaitName}, for a command that must start during an outage. It then assumes the default name claim. */
    public PeerClients assumeName() {
        return unnamedJwt()
                .map(jwt -> {
                    try {
                        return named(askName(jwt, NAME_TIMEOUT));
                    } catch (PeerLinkException e) {
                        if (e.code() != ErrorCode.UNAVAILABLE) {
                            throw e;
                        }
                        return named(JwtText.subject(jwt)
                                .filter(IssuerNames::isPlain)
                                .orElse(""));
                    }
                })
                .orElse(this);
    }

    private Optional<String> unnamedJwt() {
        return Secrets.peerToken().filter(token -> id.isEmpty() && JwtText.isJwt(token));
    }

    private PeerClients named(String name) {
        return new PeerClients(routers, timeout, name);
    }

    /** Only the routers know which claim of the issuer holds the name. */
    private String askName(String jwt, Duration limit) {
        return new ClusterAdmin(routers.servers(), limit, routers.trust()).peerName(jwt);
    }

    private ClientBuilder tokenClient(String text) {
        if (JwtText.isJwt(text)) {
            return client().fixedJwt(id.isEmpty() ? askName(text, timeout) : id, text);
        }
        ApiToken token = ApiToken.of(text);
        if (!id.isEmpty() && !id.equalsIgnoreCase(token.name())) {
            throw new CliException(
                    ExitCode.USAGE,
                    "USAGE",
                    "PEERLINK_TOKEN belongs to " + token.name() + ", not to " + id,
                    "unset PEERLINK_TOKEN to use the key of " + id);
        }
        return client().token(token);
    }

    private ClientBuilder client() {
        return PeerLinkClient.builder()
                .servers(routers.servers())
                .trust(routers.trust())
                .connectTimeout(timeout)
                .agent("peerlink-cli");
    }

    /**
     * Attaches as the peer of {@code PEERLINK_TOKEN}, or else of {@code --id}. The caller closes the client.
     *
     * @param settings applies the command's own client settings
     */
    public PeerLinkClient connect(UnaryOperator<ClientBuilder> settings) {
        PeerLinkClient client = start(settings);
        try {
            return client.connect();
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /** Like {@link #connect}, but returns at once and attaches in the background. */
    public PeerLinkClient start(UnaryOperator<ClientBuilder> settings) {
        return settings.apply(
                        tokenHolder().orElseGet(() -> existingPeer(requireId())).requestTimeout(timeout))
                .build();
    }
}
