package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.limits.ConnectionLimiter;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Authenticates the unary calls of peers, by the token of an attached session, an API token or a JWT. Thread-safe. */
public final class Authenticator {
    private final LeaderGate leadership;
    private final SessionRegistry sessions;
    private final ApiTokens tokens;
    private final JwtLogin jwts;
    private final ConnectionLimiter connections;
    private final LongSupplier clockMs;
    private final Executor work;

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

    public Authenticator(
            LeaderGate leadership,
            SessionRegistry sessions,
            ApiTokens tokens,
            JwtLogin jwts,
            ConnectionLimiter connections,
            LongSupplier clockMs,
            Executor work) {
        this.leadership = leadership;
        this.sessions = sessions;
        this.tokens = tokens;
        this.jwts = jwts;
        this.connections = connections;
        this.clockMs = clockMs;
        this.work = work;
    }

    /** Returns the caller. Throws, or fails with, {@link RouterException} on a follower or for a bad credential. */
    public CompletableFuture<Principal> authenticate(Credentials credentials) {
        leadership.requireServing();
        if (credentials.apiToken().isEmpty()) {
            return CompletableFuture.completedFuture(sessions.principalOf(credentials.sessionToken())
                    .filter(session -> !session.hasExpired(clockMs.getAsLong()))
                    .orElseThrow(() -> new RouterException(
                            ErrorCode.UNAUTHENTICATED,
                            "no attached session has this token",
                            "attach again, or use an API token")));
        }
        if (jwts.handles(credentials.apiToken())) {
            return jwts.authenticate(credentials.apiToken(), Optional.empty(), ByteString.EMPTY, credentials.remote())
                    .thenApply(caller -> {
                        connections.attached(credentials.remote(), caller.peer());
                        return caller;
                    });
        }
        return CompletableFuture.completedFuture(credentials).thenComposeAsync(this::verify, work);
    }

    private CompletableFuture<Principal> verify(Credentials credentials) {
        return tokens.verify(credentials.apiToken(), clockMs.getAsLong(), work).thenApply(holder -> {
            Principal caller = holder.orElseThrow(() -> new RouterException(ErrorMapper.error(Rejection.BAD_TOKEN)));
            connections.attached(credentials.remote(), caller.peer());
            return caller;
        });
    }
}
