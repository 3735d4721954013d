package io.peerlink.server.edge.signin;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.SignInRequest;
import io.peerlink.protocol.v1.SignInResponse;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.SignInObserver;
import io.peerlink.server.edge.SignInObserver.Method;
import io.peerlink.server.edge.SignInObserver.Result;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.auth.Signatures;
import io.peerlink.server.edge.limits.SignInLimiter;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.SignInMapper;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps that links and providers share: the issuers' settings, the limit on refusals, the command, and the metrics. Thread-safe. */
final class SignInGrants {
    /** The length of 128 bits in Base64. */
    private static final int KEY_LENGTH_MIN = 22;

    private static final int KEY_LENGTH_MAX = 255;

    private final WritePath writes;
    private final RandomGenerator random;
    private final SignInObserver observer;
    private final SignInLimiter limiter = new SignInLimiter();

    SignInGrants(WritePath writes, RandomGenerator random, SignInObserver observer) {
        this.writes = writes;
        this.random = random;
        this.observer = observer;
    }

    /** Returns the issuer with this name, if it signs users in. */
    static Optional<Issuer> issuer(ServerConfig config, String name) {
        return config.access().issuers().stream()
                .filter(issuer -> issuer.name().equals(name) && issuer.signIn().isPresent())
                .findFirst();
    }

    /** The same error for every link and code, so that it tells nothing about one that was guessed. */
    static RouterException refusal() {
        return new RouterException(ErrorMapper.error(Rejection.BAD_SIGN_IN));
    }

    /**
     * Returns the secret that identifies a request and its repeats. It includes the proof, so the idempotency key alone retrieves no token.
     * A short key is refused, because two people with the same link and key would share one account.
     */
    String key(SignInRequest request, String... proof) {
        String key = request.getIdempotencyKey();
        if (!key.isEmpty() && (key.length() < KEY_LENGTH_MIN || key.length() > KEY_LENGTH_MAX)) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "the idempotency key of a sign-in must have 22 to 255 characters",
                    "use a random secret, such as a version 4 UUID");
        }
        ByteString[] fields = Stream.concat(Stream.of(key.isEmpty() ? newSecret() : key), Stream.of(proof))
                .map(ByteString::copyFromUtf8)
                .toArray(ByteString[]::new);
        return HexFormat.of()
                .formatHex(Signatures.sha256(ByteString.copyFrom(Signatures.fields(fields)))
                        .toByteArray());
    }

    /** Returns 256 random bits in base64url. */
    String newSecret() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(newSalt().toByteArray());
    }

    ByteString newSalt() {
        return ApiTokens.newSalt(random);
    }

    /** Runs an attempt that is likely to be refused, unless the address has had too many refusals. */
    <T> CompletableFuture<T> limited(@Nullable SocketAddress remote, Supplier<CompletableFuture<T>> attempt) {
        if (!limiter.take(remote)) {
            throw new RouterException(ErrorMapper.error(
                    ErrorCode.RATE_LIMITED,
                    "too many sign-ins from your address were refused (limit " + SignInLimiter.PER_SECOND
                            + " per second)",
                    "retry shortly"));
        }
        return attempt.get().thenApply(result -> {
            limiter.refund(remote);
            return result;
        });
    }

    /** Checks that the log has room, and charges the address as for a registration. */
    void admit(@Nullable SocketAddress remote) {
        writes.admission().admitRegistration(remote);
    }

    CompletableFuture<SignInResponse> submit(SignInMapper.Grant grant, Command command) {
        return new CommandFuture<>(
                        Outcome.TokenCreated.class,
                        writes.mapper()::error,
                        "repeat the request with the same idempotency key")
                .submit(writes.batcher(), UnaryAdmission.REGISTRATIONS, command)
                .thenApply(created -> response(
                        grant.peer(),
                        grant.key(),
                        created.firstSalt().isEmpty() ? grant.salt() : created.firstSalt(),
                        created));
    }

    static SignInResponse response(String peer, String key, ByteString salt, Outcome.TokenCreated created) {
        return SignInResponse.newBuilder()
                .setPeer(peer)
                .setToken(ApiTokens.derive(peer, key, salt))
                .addAllScopes(Scope.toWire(created.token().scopes()))
                .setInfo(SignInMapper.info(created.token(), true))
                .build();
    }

    /** Counts the result of an attempt. */
    CompletableFuture<SignInResponse> counted(Method method, Supplier<CompletableFuture<SignInResponse>> attempt) {
        return CompletableFuture.completedFuture(attempt)
                .thenCompose(Supplier::get)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        observer.attempted(method, Result.SIGNED_IN);
                        return;
                    }
                    switch (ErrorMapper.error(failure).getCode()) {
                        case BAD_SIGN_IN,
                                SUSPENDED,
                                EMAIL_UNVERIFIED,
                                NOT_PERMITTED,
                                REGISTRATION_CLOSED,
                                INVITE_NEEDED,
                                INVITE_INVALID,
                                TOO_MANY_TOKENS -> observer.attempted(method, Result.REFUSED);
                        case RATE_LIMITED -> observer.attempted(method, Result.RATE_LIMITED);
                        case PROVIDER_UNAVAILABLE -> observer.attempted(method, Result.PROVIDER_UNAVAILABLE);
                        default -> {}
                    }
                });
    }
}
