package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.auth.JwtException;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.TokenMapper;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates one call or attach by a JWT, and registers its name on first use.
 *
 * <p>The leader checks the name's owner here, for queries. The state machine checks it again for every command.
 */
record JwtLogin(EdgeContext context, @Nullable SocketAddress remote) {
    private static final Error NOT_OWNED = ErrorMapper.error(
            ErrorCode.BAD_TOKEN,
            "the JWT's name does not belong to its issuer, or an operator locked it",
            "use another name, or ask an operator");

    /**
     * Returns the JWT's holder. Any thread; the future completes on a work thread or on the replies thread.
     *
     * @param expectedName the name that the client announced, if any
     * @param unlockCode the code from the lock of the name; empty if the client sent none
     */
    CompletableFuture<Principal> authenticate(String jwt, Optional<String> expectedName, ByteString unlockCode) {
        try {
            return CompletableFuture.completedFuture(jwt)
                    .thenComposeAsync(
                            token -> context.issuers()
                                    .verify(token, context.batcher().clockMs()),
                            context.work())
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translate(failure)))
                    .thenCompose(holder -> {
                        if (!expectedName.orElse(holder.peer()).equals(holder.peer())) {
                            throw new RouterException(
                                    ErrorCode.BAD_TOKEN,
                                    "the JWT is for another name",
                                    "attach with the name in the JWT");
                        }
                        return requireOwner(holder, unlockCode);
                    });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Principal> requireOwner(Principal holder, ByteString unlockCode) {
        // Leadership may have moved while the issuer's keys were downloaded.
        context.leadership().requireServing();
        Optional<String> owner = context.issuers().issuerOf(holder.peer());
        if (owner.equals(Optional.of(holder.issuer()))) {
            return CompletableFuture.completedFuture(holder);
        }
        if (owner.isPresent() && unlockCode.isEmpty()) {
            return context.issuers().owns(holder, context.work()).thenApply(owns -> {
                if (!owns) {
                    throw new RouterException(NOT_OWNED);
                }
                return holder;
            });
        }
        UnaryAdmission.admitRegistration(context, remote);
        return new CommandFuture<>(Outcome.Registered.class, JwtLogin::error, "the request was not executed; repeat it")
                .submit(
                        context.batcher(),
                        UnaryAdmission.REGISTRATIONS,
                        TokenMapper.register(
                                holder, unlockCode, context.config().access().registration()))
                .thenApply(registered -> holder);
    }

    private static Error error(Rejection rejection) {
        return rejection == Rejection.NAME_TAKEN ? NOT_OWNED : ErrorMapper.error(rejection);
    }

    private static Throwable translate(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof JwtException refusal)) {
            return failure;
        }
        String message = String.valueOf(refusal.getMessage());
        return refusal.isRetryable()
                ? new RouterException(ErrorCode.OVERLOADED, message, "retry shortly; the router's log has the cause")
                : new RouterException(ErrorCode.BAD_TOKEN, message, "get a new JWT from its issuer");
    }
}
