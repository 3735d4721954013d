package io.peerlink.server.edge.api;

import com.google.protobuf.ByteString;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The credentials and the connection of one unary call. Absent credentials are empty.
 *
 * @param sessionToken the token of an attached session
 * @param bearerToken the token from the {@code Authorization} header
 * @param operatorProof a serialized {@code OperatorProof}, not yet verified
 * @param remote the client's address and port; null if there is no socket
 * @param proxied whether the client may be behind a proxy, so that a loopback address does not make it local
 * @param channelBinding the SHA-256 hash of the router's certificate on the client's connection; empty without TLS
 * @param onAuthenticated gets the peer's name, on any thread, once its credential is verified and before the result
 *     completes, even if the call then fails
 * @param closed the adapter completes it when the client has read the response or has gone. Until then the call holds
 *     its query permit and, on a follower, its stream to the leader.
 * @param relayedBy the id of the router that relayed the call and redeemed its operator challenge; empty otherwise
 * @param localOperator whether the relaying router has verified the caller as its local operator
 */
public record CallContext(
        String sessionToken,
        String bearerToken,
        ByteString operatorProof,
        @Nullable SocketAddress remote,
        boolean proxied,
        ByteString channelBinding,
        Consumer<String> onAuthenticated,
        CompletableFuture<Void> closed,
        String relayedBy,
        boolean localOperator) {
    /** Creates the context of a call that a client made on this router. Adapters use only this constructor. */
    public CallContext(
            String sessionToken,
            String bearerToken,
            ByteString operatorProof,
            @Nullable SocketAddress remote,
            boolean proxied,
            ByteString channelBinding,
            Consumer<String> onAuthenticated,
            CompletableFuture<Void> closed) {
        this(
                sessionToken,
                bearerToken,
                operatorProof,
                remote,
                proxied,
                channelBinding,
                onAuthenticated,
                closed,
                "",
                false);
    }

    CallContext withoutOperatorProof() {
        return new CallContext(
                sessionToken,
                bearerToken,
                ByteString.EMPTY,
                remote,
                proxied,
                channelBinding,
                onAuthenticated,
                closed,
                relayedBy,
                localOperator);
    }

    /** Replaces the token, which must not leave this router. */
    CallContext asLocalOperator() {
        return new CallContext(
                "", "", ByteString.EMPTY, remote, proxied, channelBinding, onAuthenticated, closed, relayedBy, true);
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "call from " + remote;
    }
}
