package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.StateView;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Generates and verifies API tokens.
 *
 * <p>A token is {@code plk_NAME_SECRET}, where the secret is 256 random bits in base64url. The name selects the peer's
 * rows, and the state holds only the SHA-256 of the whole token. Thread-safe.
 */
public final class ApiTokens {
    private static final Pattern TOKEN = Pattern.compile("plk_([a-z0-9][a-z0-9._-]{0,63})_[A-Za-z0-9_-]{43}");
    private static final Pattern ID = Pattern.compile("[0-9a-fA-F]{16}");
    private static final int ID_BYTES = 8;
    private static final ByteString PURPOSE = ByteString.copyFromUtf8("peerlink-registration-v1");

    private final LinearizableReads state;
    /** The scopes of the issuers that sign users in. */
    private final Map<String, Integer> signInScopes;

    private final BiConsumer<Principal, StateView.TokenView> onUse;

    /** @param onUse gets each token that is accepted; must not block */
    public ApiTokens(LinearizableReads state, List<Issuer> issuers, BiConsumer<Principal, StateView.TokenView> onUse) {
        this.onUse = onUse;
        this.state = state;
        this.signInScopes = issuers.stream()
                .filter(issuer -> issuer.signIn().isPresent())
                .collect(Collectors.toUnmodifiableMap(Issuer::name, issuer -> Scope.bitsOf(issuer.scopes())));
    }

    /** Returns a new token for a canonical name. {@code random} must be unpredictable. */
    public static String generate(String peer, RandomGenerator random) {
        return format(peer, newSalt(random));
    }

    public static ByteString newSalt(RandomGenerator random) {
        return AttachProof.randomBytes(random);
    }

    /**
     * Returns the token of a registration that can be repeated. The state stores the salt and only a hash of the key, so
     * neither the state nor the key alone reveals the token.
     */
    public static String derive(String peer, String idempotencyKey, ByteString salt) {
        byte[] input = Signatures.fields(PURPOSE, salt, ByteString.copyFromUtf8(idempotencyKey));
        return format(peer, Signatures.sha256(ByteString.copyFrom(input)));
    }

    private static String format(String peer, ByteString secret) {
        return "plk_" + peer + "_" + Base64.getUrlEncoder().withoutPadding().encodeToString(secret.toByteArray());
    }

    public static ByteString hash(String token) {
        return Signatures.sha256(ByteString.copyFromUtf8(token));
    }

    /** Returns the public id of a token: the start of its hash, in hexadecimal. */
    public static String id(ByteString hash) {
        return HexFormat.of().formatHex(hash.substring(0, ID_BYTES).toByteArray());
    }

    /** Returns the hash prefix that an id encodes, or empty if the text is not an id. */
    public static Optional<ByteString> parseId(String id) {
        return ID.matcher(id).matches() ? Optional.of(ByteString.fromHex(id)) : Optional.empty();
    }

    /**
     * Returns the token's holder, or empty if the token is malformed, unknown, revoked or expired, or if its issuer no longer signs
     * users in. It reads the applied state, so never call it on an event loop.
     *
     * @param work see {@link LinearizableReads#find}
     */
    public CompletableFuture<Optional<Principal>> verify(String token, long nowMs, Executor work) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        String peer = parts.group(1);
        ByteString hash = hash(token);
        return state.find(view -> view.token(peer, hash), work)
                .thenApply(stored -> stored.filter(found -> !found.hasExpired(nowMs))
                        .flatMap(found -> scopesOf(found).map(scopes -> accept(peer, scopes, found))));
    }

    private Principal accept(String peer, int scopes, StateView.TokenView token) {
        Principal holder = new Principal(peer, scopes, token.hash(), "", ByteString.EMPTY, token.expiresAtMs(), 0);
        onUse.accept(holder, token);
        return holder;
    }

    /** Returns true if the erasure of its user ended this token's sign-in. It reads the applied state, so never call it on an event loop. */
    public boolean isErased(String token) {
        Matcher parts = TOKEN.matcher(token);
        return parts.matches() && state.read(view -> view.erasures().endedSignIn(parts.group(1), hash(token)));
    }

    private Optional<Integer> scopesOf(StateView.TokenView token) {
        return token.issuer().isEmpty()
                ? Optional.of(token.scopes())
                : Optional.ofNullable(signInScopes.get(token.issuer()))
                        .map(granted -> Scope.within(token.scopes(), granted));
    }
}
