package io.peerlink.server.edge.application;

import io.peerlink.log.v1.BackEndCommand;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ApplicationMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.WritePath;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Who acts for a JWT issuer: a peer that may be its back end, or an authenticated operator.
 *
 * @param peer empty for an operator
 */
public record Manager(Optional<Principal> peer) {
    public static final Manager OPERATOR = new Manager(Optional.empty());

    public static Manager of(Principal caller) {
        return new Manager(Optional.of(caller));
    }

    /** Returns the peer's name; empty for an operator. */
    String name() {
        return peer.map(Principal::peer).orElse(CommandBatcher.ROUTER);
    }

    /** Charges a request and its further names to a peer's rate limit. */
    void admit(WritePath writes, int names) {
        peer.ifPresent(caller -> writes.admission().admit(caller.peer(), 0, 1).chargeRequests(names, 0));
    }

    <T extends Outcome> CompletableFuture<T> submit(
            WritePath writes, BackEndCommand.Builder command, Class<T> outcome) {
        return CommandFuture.repeatable(outcome, writes.mapper())
                .submit(writes.batcher(), name(), ApplicationMapper.command(peer, command));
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
