package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Error;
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
    private static final Error ERASED =
            ErrorMapper.error(ErrorCode.BAD_TOKEN, "the token's user was erased", "ask an operator for a new account")
                    .toBuilder()
                    .setErased(true)
                    .build();

    private final LeaderGate leadership;
    private final SessionRegistry sessions;
    private final SessionLookup sessionTokens;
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

    public Authenticator(EdgeContext context, JwtLogin jwts) {
        this.leadership = context.leadership();
        this.sessions = context.sessions();
        this.sessionTokens = context.sessionTokens();
        this.tokens = context.tokens();
        this.jwts = jwts;
        this.connections = context.limits().connections();
        this.clockMs = context.batcher()::clockMs;
        this.work = context.work();
    }

    /** A caller that was authenticated against the applied state, which may not show a revocation yet. */
    public final class Login {
        private final Credentials credentials;
        private final Principal caller;
        private final long revocations;

        private Login(Credentials credentials, Principal caller, long revocations) {
            this.credentials = credentials;
            this.caller = caller;
            this.revocations = revocations;
        }

        public Principal caller() {
            return caller;
        }

        /** Fails if this router has applied the credential's revocation since. It costs nothing unless some credential was revoked. */
        public CompletableFuture<Principal> recheck() {
            return sessions.revocations() == revocations
                    ? CompletableFuture.completedFuture(caller)
                    : identify(credentials);
        }

        /** Returns the result or the failure of a read, unless the credential was revoked before the read ended. */
        public <R> CompletableFuture<R> guard(CompletableFuture<R> read) {
            return read.handle((result, failure) -> this)
                    .thenCompose(Login::recheck)
                    .thenCompose(valid -> read);
        }
    }

    /** Throws, or fails with, {@link RouterException} for a bad credential, or if this router does not serve clients. */
    public CompletableFuture<Login> authenticate(Credentials credentials) {
        leadership.requireServing();
        long revocations = sessions.revocations();
        return identify(credentials).thenApply(caller -> new Login(credentials, caller, revocations));
    }

    private CompletableFuture<Principal> identify(Credentials credentials) {
        if (credentials.apiToken().isEmpty()) {
            return sessionTokens
                    .find(credentials.sessionToken())
                    .thenApply(found -> found.filter(session -> !session.hasExpired(clockMs.getAsLong()))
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
        return tokens.verify(credentials.apiToken(), clockMs.getAsLong(), work).thenCompose(holder -> {
            Principal caller = holder.orElseThrow(() -> refusal(credentials.apiToken()));
            connections.attached(credentials.remote(), caller.peer());
            return jwts.requireActive(caller);
        });
    }

    private RouterException refusal(String token) {
        return new RouterException(tokens.isErased(token) ? ERASED : ErrorMapper.error(Rejection.BAD_TOKEN));
    }
}
