package io.peerlink.server.edge.account;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.RevokePeerTokenRequest;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.RevokeTokenResponse;
import io.peerlink.server.edge.auth.ApiTokens;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.TokenMapper;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and revokes API tokens, and registers peers that have no key.
 *
 * <p>The serving router generates a token and returns it once; only its hash enters the log. Every method throws, or fails
 * with, {@link RouterException}. Thread-safe.
 */
public final class TokenHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(TokenHandler.class);

    /** The length of 128 bits in Base64. */
    private static final int RANDOM_KEY_LENGTH_MIN = 22;

    private final CommandBatcher batcher;
    private final RandomGenerator random;
    private final int tokensPerPeer;
    private final FrameMapper mapper;
    private final UnaryAdmission admission;

    public TokenHandler(WritePath writes, RandomGenerator random, int tokensPerPeer) {
        this.batcher = writes.batcher();
        this.random = random;
        this.tokensPerPeer = tokensPerPeer;
        this.mapper = writes.mapper();
        this.admission = writes.admission();
    }

    public CompletableFuture<CreateTokenResponse> register(
            RegisterRequest request, @Nullable SocketAddress remote, boolean proxied) {
        String name = Names.canonical(request.getName())
                .orElseThrow(() -> new RouterException(mapper.error(Rejection.BAD_NAME)));
        admission.admitRegistration(remote);
        String key = mayBeRandom(request.getIdempotencyKey(), name) ? request.getIdempotencyKey() : "";
        ByteString salt = ApiTokens.newSalt(random);
        // Without a key, the salt is not stored, so it is the token's secret.
        Command command = TokenMapper.register(
                mapper.registration(name, request.getInviteCodeBytes(), proxied),
                ApiTokens.derive(name, key, salt),
                key,
                salt);
        return issue(
                created -> ApiTokens.derive(name, key, created.firstSalt().isEmpty() ? salt : created.firstSalt()),
                UnaryAdmission.REGISTRATIONS,
                command,
                key.isEmpty()
                        ? "retry; if the name is then taken, ask an operator to lock it and give you the code"
                        : "repeat the request with the same idempotency key");
    }

    /**
     * Returns false for a key that is short or contains the name. Anyone who repeats a registration gets its token, so a guessable key is
     * ignored.
     */
    private static boolean mayBeRandom(String key, String name) {
        return key.length() >= RANDOM_KEY_LENGTH_MIN
                && !Pattern.compile("(?i)(?<![a-z0-9])" + Pattern.quote(name) + "(?![a-z0-9])")
                        .matcher(key)
                        .find();
    }

    public CompletableFuture<CreateTokenResponse> create(Principal caller, CreateTokenRequest request) {
        String peer = caller.peer();
        String token = ApiTokens.generate(peer, random);
        Command command = TokenMapper.create(caller, request, token, tokensPerPeer);
        admission.admit(peer, 0, 1);
        return issue(
                created -> token,
                peer,
                command,
                "create another token, and revoke any listed token that you did not receive");
    }

    private CompletableFuture<CreateTokenResponse> issue(
            Function<Outcome.TokenCreated, String> token, String source, Command command, String retryHint) {
        return new CommandFuture<>(Outcome.TokenCreated.class, mapper::error, retryHint)
                .submit(batcher, source, command)
                .thenApply(created -> CreateTokenResponse.newBuilder()
                        .setToken(token.apply(created))
                        .setInfo(TokenMapper.info(created.token()))
                        .build());
    }

    /** Revokes a token and ends the sessions that it opened. */
    public CompletableFuture<RevokeTokenResponse> revoke(
            Principal caller, RevokeTokenRequest request, boolean compromised) {
        String peer = caller.peer();
        ByteString id = tokenId(request.getId());
        admission.admit(peer, 0, 1);
        return revoke(peer, id, peer, TokenMapper.revoke(caller, id, compromised));
    }

    /** Revokes any peer's token for an authenticated operator. */
    public CompletableFuture<RevokeTokenResponse> revokeAsOperator(String operator, RevokePeerTokenRequest request) {
        String peer = Names.require(request.getPeer());
        ByteString id = tokenId(request.getId());
        return revoke(peer, id, CommandBatcher.ROUTER, TokenMapper.revokeAsOperator(operator, peer, id));
    }

    private ByteString tokenId(String text) {
        return ApiTokens.parseId(text).orElseThrow(() -> new RouterException(mapper.error(Rejection.UNKNOWN_TOKEN)));
    }

    private CompletableFuture<RevokeTokenResponse> revoke(String peer, ByteString id, String source, Command command) {
        return new CommandFuture<>(Outcome.AccessChanged.class, mapper::error, "the request is safe to repeat")
                .submit(batcher, source, command)
                .thenApply(revoked -> {
                    // After a restore, operators repeat the revocations that the log shows.
                    LOGGER.info(RepeatLimiter.EXEMPT, "revoked token {} of peer {}", ApiTokens.id(id), peer);
                    return RevokeTokenResponse.getDefaultInstance();
                });
    }
}
