package io.peerlink.statemachine.state;

import com.google.protobuf.ByteString;
import io.peerlink.log.v1.RegisterPeer;
import io.peerlink.log.v1.TokenGrant;
import io.peerlink.state.v1.PushSubscription;
import io.peerlink.state.v1.SignInOrigin;
import io.peerlink.state.v1.TokenRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.StateView.TokenView;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.Rows;
import io.peerlink.statemachine.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The API tokens of all peers, stored by their hashes. An instance belongs to the apply thread. */
public final class Tokens {
    /** The window is short because the idempotency key can retrieve the token during it. */
    private static final long REPEAT_WINDOW_MS = Duration.ofHours(1).toMillis();

    private final Transaction transaction;
    private final long clockMs;
    private boolean changed;

    Tokens(Transaction transaction, long clockMs) {
        this.transaction = transaction;
        this.clockMs = clockMs;
    }

    /** Returns the first eight bytes of a token's hash as a number, or 0 if there is no token. */
    public static long id(ByteString hash) {
        return hash.size() < Long.BYTES ? 0 : KeyCodec.number(hash.toByteArray(), 0);
    }

    /** Reads one token, even if it has expired. */
    public static @Nullable TokenView find(Rows rows, String peer, ByteString hash) {
        TokenRecord record = rows.get(Tables.TOKENS, key(peer, hash));
        return record == null ? null : view(hash, record);
    }

    /** Reads all tokens of a peer. The per-peer limit bounds their number. */
    public static List<TokenView> all(Rows rows, String peer) {
        byte[] prefix = KeyCodec.prefix(peer);
        List<TokenView> tokens = new ArrayList<>();
        rows.scan(Tables.TOKENS, prefix, KeyCodec.endOf(prefix), row -> {
            tokens.add(view(ByteString.copyFrom(row.key()).substring(prefix.length), row.value()));
            return true;
        });
        return tokens;
    }

    /** Returns the token unless it is unknown or has expired. */
    public @Nullable TokenView valid(String peer, ByteString hash) {
        TokenView token = find(transaction, peer, hash);
        return token == null || token.hasExpired(clockMs) ? null : token;
    }

    /**
     * Stores a token.
     *
     * @param expiresAtMs 0 if it never expires
     * @param ancestors as in {@link #ancestors}
     * @param issuer as in {@link TokenView}
     */
    public TokenView add(String peer, TokenGrant grant, long expiresAtMs, List<Long> ancestors, String issuer) {
        return add(
                peer,
                grant,
                TokenRecord.newBuilder()
                        .setExpiresAtMs(expiresAtMs)
                        .addAllAncestors(ancestors)
                        .setIssuer(issuer));
    }

    /** Stores the token of a sign-in. */
    public TokenView addSignIn(RegisterPeer user, SignInOrigin origin, long expiresAtMs, List<Long> ancestors) {
        return add(
                user.getName(),
                user.getToken(),
                TokenRecord.newBuilder()
                        .setExpiresAtMs(expiresAtMs)
                        .addAllAncestors(ancestors)
                        .setIssuer(user.getIssuer())
                        .setOrigin(origin)
                        .setIdempotencyKey(user.getIdempotencyKey())
                        .setSalt(user.getSalt()));
    }

    /** Returns the ids of the tokens that created this one, directly or through others. Empty for a token from before log format 16. */
    public List<Long> ancestors(String peer, ByteString hash) {
        TokenRecord record = hash.isEmpty() ? null : transaction.get(Tables.TOKENS, key(peer, hash));
        return record == null ? List.of() : record.getAncestorsList();
    }

    /** Stores the token of a registration, which never expires. */
    public TokenView addFirst(RegisterPeer registration) {
        return add(
                registration.getName(),
                registration.getToken(),
                TokenRecord.newBuilder()
                        .setIdempotencyKey(registration.getIdempotencyKey())
                        .setSalt(registration.getSalt()));
    }

    /** Returns the outcome of a recent registration or sign-in with this idempotency key, or null if its token is gone. */
    public static Outcome.@Nullable TokenCreated createdWith(
            Rows rows, String peer, ByteString idempotencyKey, long nowMs) {
        if (idempotencyKey.isEmpty()) {
            return null;
        }
        for (TokenView token : all(rows, peer)) {
            TokenRecord record = rows.get(Tables.TOKENS, key(peer, token.hash()));
            if (record != null
                    && record.getIdempotencyKey().equals(idempotencyKey)
                    && token.createdAtMs() > nowMs - REPEAT_WINDOW_MS) {
                return new Outcome.TokenCreated(token, record.getSalt());
            }
        }
        return null;
    }

    private TokenView add(String peer, TokenGrant grant, TokenRecord.Builder fields) {
        TokenRecord record = fields.setScopes(grant.getScopes())
                .setLabel(grant.getLabel())
                .setCreatedAtMs(clockMs)
                .build();
        transaction.put(Tables.TOKENS, key(peer, grant.getHash()), record);
        changed = true;
        return view(grant.getHash(), record);
    }

    /** Returns the push subscriptions of the peer's sign-ins that have not expired, by the hash of the token. */
    public static SequencedMap<ByteString, PushSubscription> subscriptions(Rows rows, String peer, long nowMs) {
        byte[] prefix = KeyCodec.prefix(peer);
        SequencedMap<ByteString, PushSubscription> found = new LinkedHashMap<>();
        rows.scan(Tables.TOKENS, prefix, KeyCodec.endOf(prefix), row -> {
            if (row.value().hasPush() && row.value().getExpiresAtMs() > nowMs) {
                found.put(
                        ByteString.copyFrom(row.key()).substring(prefix.length),
                        row.value().getPush());
            }
            return true;
        });
        return found;
    }

    /** Changes an existing token in a way that ends no access. */
    public void update(String peer, ByteString hash, UnaryOperator<TokenRecord.Builder> change) {
        TokenRecord record = Objects.requireNonNull(transaction.get(Tables.TOKENS, key(peer, hash)));
        transaction.put(
                Tables.TOKENS, key(peer, hash), change.apply(record.toBuilder()).build());
    }

    /** Deletes the peer's tokens that match, and returns the others. */
    public List<TokenView> removeIf(String peer, Predicate<TokenView> matches) {
        List<TokenView> kept = new ArrayList<>();
        for (TokenView token : all(transaction, peer)) {
            if (matches.test(token)) {
                transaction.delete(Tables.TOKENS, key(peer, token.hash()));
                changed = true;
            } else {
                kept.add(token);
            }
        }
        return kept;
    }

    /** Records that an issuer's JWTs started or stopped working for a name, which the edge must see like a token change. */
    void issuerAccessChanged() {
        changed = true;
    }

    /** Returns true if this entry created or deleted a token, or changed an issuer's access. */
    public boolean hasChanged() {
        return changed;
    }

    private static byte[] key(String peer, ByteString hash) {
        return ByteString.copyFrom(KeyCodec.prefix(peer)).concat(hash).toByteArray();
    }

    private static TokenView view(ByteString hash, TokenRecord record) {
        return new TokenView(
                hash,
                record.getScopes(),
                record.getLabel(),
                record.getCreatedAtMs(),
                record.getExpiresAtMs(),
                record.getIssuer(),
                record.getOrigin());
    }
}
