package io.peerlink.cli.connect;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Creates the clients of administrative commands, with the operator's key or token if there is one.
 *
 * @param operator the name from {@code --operator}; empty without that option
 */
public record OperatorClients(TrustPolicy routers, Duration timeout, String operator) {
    /** Creates a client for status queries. */
    public ClusterClient cluster() {
        return cluster(timeout);
    }

    /** Like {@link #cluster()}, with the timeout capped at {@code atMost}. */
    public ClusterClient cluster(Duration atMost) {
        Duration limit = timeout.compareTo(atMost) < 0 ? timeout : atMost;
        return operatorToken()
                .map(token -> new ClusterClient(limit, routers.trust(), token))
                .orElseGet(() -> new ClusterClient(limit, routers.trust(), key()));
    }

    /** Creates a client for administrative calls. */
    public ClusterAdmin admin() {
        return operatorToken()
                .map(token -> new ClusterAdmin(routers.servers(), timeout, routers.trust(), token))
                .orElseGet(() -> new ClusterAdmin(routers.servers(), timeout, routers.trust(), key()));
    }

    /** Returns true if an operator's key or token is given. */
    public boolean hasCredential() {
        return !operator.isEmpty() || operatorToken().isPresent();
    }

    /** Returns the token in the environment, unless an operator's key takes precedence. */
    public Optional<OperatorToken> operatorToken() {
        return operator.isEmpty() ? Secrets.operatorToken().map(OperatorToken::of) : Optional.empty();
    }

    /** Returns the directory that holds operator keys. */
    public static Path keyDirectory() {
        return Identity.defaultDirectory().resolve("operators");
    }

    /** The key that {@code --operator} names; empty without that option. */
    public Optional<Identity> key() {
        return operator.isEmpty() ? Optional.empty() : Optional.of(loadKey(operator));
    }

    /** Loads an operator's key from this machine. */
    public static Identity loadKey(String name) {
        if (!Identity.exists(keyDirectory(), name)) {
            throw new CliException(
                    ExitCode.NOT_AUTHORISED,
                    "BAD_IDENTITY",
                    "no key for operator " + name + " on this machine",
                    "create one with peerlink operator init " + name + ", or copy it to " + keyDirectory());
        }
        return Identity.load(keyDirectory(), name);
    }
}
