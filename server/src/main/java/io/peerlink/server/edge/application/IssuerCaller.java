package io.peerlink.server.edge.application;

import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.Optional;

/**
 * The caller of a JWT issuer's operations: a peer that may be its back end, or an authenticated operator.
 *
 * @param peer empty for an operator
 */
public record IssuerCaller(Optional<Principal> peer) {
    public static final IssuerCaller OPERATOR = new IssuerCaller(Optional.empty());

    public static IssuerCaller of(Principal peer) {
        return new IssuerCaller(Optional.of(peer));
    }

    /** Returns the peer's name; empty for an operator. */
    String name() {
        return peer.map(Principal::peer).orElse(CommandBatcher.ROUTER);
    }

    /** Charges a request and its further names to a peer's rate limit. */
    void admit(WritePath writes, int names) {
        peer.ifPresent(caller -> writes.admission().admit(caller.peer(), 0, 1).chargeRequests(names, 0));
    }

    /** Like {@link #issuer}, and also requires that a peer is the issuer's back end. */
    Issuer ownIssuer(ServerConfig config, StateView view, String name) {
        Issuer issuer = issuer(config, name);
        if (peer.isPresent() && !view.webhooks().backEndOf(name()).equals(issuer.name())) {
            throw new RouterException(ErrorMapper.error(Rejection.NOT_A_BACK_END));
        }
        return issuer;
    }

    /** Finds a configured issuer. A peer does not learn whether it exists. */
    Issuer issuer(ServerConfig config, String name) {
        return config.access().issuers().stream()
                .filter(issuer -> issuer.name().equals(name))
                .findFirst()
                .orElseThrow(() -> peer.isPresent()
                        ? new RouterException(ErrorMapper.error(Rejection.NOT_A_BACK_END))
                        : new RouterException(
                                ErrorCode.BAD_REQUEST,
                                "no issuer is named \"" + ErrorMapper.printable(name) + '"',
                                "use a name from access.issuers"));
    }
}
