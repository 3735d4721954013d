package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.agreement.ClusterTime;
import io.peerlink.server.config.ServerConfig.Registration;
import io.peerlink.server.edge.auth.JwtException;
import io.peerlink.server.edge.auth.JwtIssuers;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.VerifiedJwt;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.TokenMapper;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.JwtOwner;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates calls and attaches by JWT. On first use, it registers the JWT's name and binds it to its subject. Thread-safe.
 *
 * <p>The router checks the name's owner here, for queries. The state machine checks it again for every command.
 */
public final class JwtLogin {
    private static final Logger LOGGER = LoggerFactory.getLogger(JwtLogin.class);
    private static final Error NOT_OWNED = ErrorMapper.error(
            ErrorCode.BAD_TOKEN,
            "the JWT's name has another owner",
            "set derive-names = always for the JWT's issuer, which gives its new users derived names");
    private static final Error SHUT_OUT = ErrorMapper.error(
            ErrorCode.BAD_TOKEN,
            "the JWT's name was locked or erased",
            "attach with the code of the lock; an erased user needs a new subject");
    private static final Error UNVERIFIED = ErrorMapper.error(
            ErrorCode.BAD_TOKEN,
            "the JWT's issuer has not verified the address or number that names the user",
            "verify it with the issuer and get a new JWT, or ask an operator to set accept-unverified for the issuer");
    private static final Error NOT_INVITED = ErrorMapper.error(
            ErrorCode.INVITE_NEEDED,
            "the JWT's user has no account, and the issuer's setting sign-in.admit gives it none",
            "sign in with an invitation first");

    private final JwtIssuers issuers;
    private final ClusterTime clock;
    private final UnaryAdmission admission;
    private final CommandBatcher batcher;
    private final LeaderGate leadership;
    private final Registration registration;
    private final Executor work;

    /** Anyone can present a bad JWT, so each reason is logged at most once per minute. */
    private final RepeatLimiter refusals = new RepeatLimiter(1, System::nanoTime);

    public JwtLogin(
            JwtIssuers issuers,
            ClusterTime clock,
            WritePath writes,
            LeaderGate leadership,
            Registration registration,
            Executor work) {
        this.issuers = issuers;
        this.clock = clock;
        this.admission = writes.admission();
        this.batcher = writes.batcher();
        this.leadership = leadership;
        this.registration = registration;
        this.work = work;
    }

    /** See {@link JwtIssuers#handles}. */
    boolean handles(String token) {
        return issuers.handles(token);
    }

    /**
     * Returns the JWT's holder. The future completes on a work thread or on the replies thread.
     *
     * @param expectedName the name that the client announced, if any
     * @param unlockCode the code from the lock of the name; empty if the client sent none
     * @param remote the client's address, which a registration is charged to; null if there is no socket
     */
    CompletableFuture<Principal> authenticate(
            String jwt, Optional<String> expectedName, ByteString unlockCode, @Nullable SocketAddress remote) {
        try {
            return CompletableFuture.completedFuture(jwt)
                    .thenComposeAsync(token -> issuers.verify(token, clock.realMillis()), work)
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(translate(failure)))
                    .thenCompose(verified -> issuers.named(verified, work))
                    .thenApply(verified ->
                            verified.expiringAt(clock.fromReal(verified.holder().expiresAtMs())))
                    .thenCompose(verified -> {
                        String name = verified.holder().peer();
                        if (!expectedName.orElse(name).equals(name)) {
                            throw new RouterException(
                                    ErrorCode.BAD_TOKEN, "the JWT is for another name", "attach with the name " + name);
                        }
                        return requireOwner(verified, unlockCode, remote).thenApply(owned -> verified.holder());
                    })
                    .whenComplete((holder, failure) -> logRefusal(failure, remote));
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void logRefusal(@Nullable Throwable failure, @Nullable SocketAddress remote) {
        if (failure == null) {
            return;
        }
        Error error = ErrorMapper.error(failure);
        if (error.getCode() == ErrorCode.BAD_TOKEN || error.getCode() == ErrorCode.REGISTRATION_CLOSED) {
            refusals.admit(error.getMessage())
                    .ifPresent(suppressed -> LOGGER.warn(
                            "refused a JWT from {}: {}{}", remote, error.getMessage(), RepeatLimiter.note(suppressed)));
        }
    }

    private CompletableFuture<?> requireOwner(VerifiedJwt jwt, ByteString unlockCode, @Nullable SocketAddress remote) {
        // The replica may have gone stale while the issuer's keys were downloaded.
        leadership.requireServing();
        Optional<JwtOwner> owner = issuers.ownerOf(jwt.holder().peer());
        if (jwt.unverified() && owner.filter(jwt::isBoundBy).isEmpty()) {
            return confirmOwner(jwt, UNVERIFIED).thenCompose(bound -> requireActive(jwt.holder()));
        }
        if (owner.isEmpty() && jwt.needsInvitation()) {
            // A lagging replica may lack the user, whose subject must then still be bound.
            return confirmOwner(jwt, NOT_INVITED)
                    .thenComposeAsync(known -> requireOwner(jwt, unlockCode, remote), work);
        }
        if (owner.isEmpty() || !jwt.isAcceptedBy(owner.get())) {
            return owner.isEmpty() || !unlockCode.isEmpty()
                    ? register(jwt, unlockCode, remote)
                    : confirmOwner(jwt, refusal(jwt.holder().issuer(), owner.get()));
        }
        if (owner.get().suspended()) {
            return requireActive(jwt.holder());
        }
        boolean binds = owner.get().subject().isEmpty() && !jwt.subject().isEmpty();
        return binds ? register(jwt, unlockCode, remote) : CompletableFuture.completedFuture(null);
    }

    /** Repeats the ownership check with a linearizable read, so that a lagging replica cannot reject a JWT permanently. */
    private CompletableFuture<?> confirmOwner(VerifiedJwt jwt, Error refusal) {
        return issuers.owns(jwt, work).thenAccept(owns -> {
            if (!owns) {
                throw new RouterException(refusal);
            }
        });
    }

    private static Error refusal(String issuer, JwtOwner owner) {
        if (!owner.registeredBy().equals(issuer)) {
            return NOT_OWNED;
        }
        return owner.issuer().isEmpty() ? SHUT_OUT : ErrorMapper.error(Rejection.OTHER_SUBJECT);
    }

    /** Returns the caller, or fails with {@code SUSPENDED}. Never call it on an event loop. */
    CompletableFuture<Principal> requireActive(Principal caller) {
        return issuers.isSuspended(caller.peer(), work).thenApply(suspended -> {
            if (suspended) {
                throw new RouterException(ErrorMapper.error(Rejection.SUSPENDED));
            }
            return caller;
        });
    }

    private CompletableFuture<?> register(VerifiedJwt jwt, ByteString unlockCode, @Nullable SocketAddress remote) {
        admission.admitRegistration(remote);
        return new CommandFuture<>(Outcome.Registered.class, JwtLogin::error, "the request was not executed; repeat it")
                .submit(batcher, UnaryAdmission.REGISTRATIONS, TokenMapper.register(jwt, unlockCode, registration));
    }

    private static Error error(Rejection rejection) {
        return rejection == Rejection.NAME_TAKEN || rejection == Rejection.NAME_RESERVED
                ? NOT_OWNED
                : ErrorMapper.error(rejection);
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
