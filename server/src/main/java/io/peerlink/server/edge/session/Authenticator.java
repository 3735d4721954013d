package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Authenticates the unary calls of peers, by the token of an attached session, an API token or a JWT. Thread-safe. */
public final class Authenticator {
    private final EdgeContext context;

    /**
     * The credentials of a call. A missing token is an empty string.
     *
     * @param remote the client's address and port; null if there is no socket
     */
    public record Credentials(
            String sessionToken, String apiToken, @Nullable SocketAddress remote) {
        @Override
        public String toString() {
            return "credentials from " + remote;
        }
    }

    public Authenticator(EdgeContext context) {
        this.context = context;
    }

    /** Returns the caller. Throws, or fails with, {@link RouterException} on a follower or for a bad credential. */
    public CompletableFuture<Principal> authenticate(Credentials credentials) {
        context.leadership().requireServing();
        if (credentials.apiToken().isEmpty()) {
            return CompletableFuture.completedFuture(context.sessions()
                    .principalOf(credentials.sessionToken())
                    .filter(session -> !session.hasExpired(context.batcher().clockMs()))
                    .orElseThrow(() -> new RouterException(
                            ErrorCode.UNAUTHENTICATED,
                            "no attached session has this token",
                            "attach again, or use an API token")));
        }
        if (context.issuers().handles(credentials.apiToken())) {
            return new JwtLogin(context, credentials.remote())
                    .authenticate(credentials.apiToken(), Optional.empty(), ByteString.EMPTY)
                    .thenApply(caller -> {
                        context.limits().connections().attached(credentials.remote(), caller.peer());
                        return caller;
                    });
        }
        return CompletableFuture.completedFuture(credentials).thenComposeAsync(this::verify, context.work());
    }

    private CompletableFuture<Principal> verify(Credentials credentials) {
        return context.tokens()
                .verify(credentials.apiToken(), context.batcher().clockMs(), context.work())
                .thenApply(holder -> {
                    Principal caller =
                            holder.orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.BAD_TOKEN)));
                    context.limits().connections().attached(credentials.remote(), caller.peer());
                    return caller;
                });
    }
}
