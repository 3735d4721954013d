package io.peerlink.client;

import io.peerlink.client.identity.ApiToken;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the API tokens of a client's peer. See {@link PeerLinkClient#tokens()}.
 *
 * <p>A client that itself uses a token needs the scope {@link TokenScope#MANAGE}. Rotating the peer's key or locking
 * its name revokes all its tokens.
 */
public interface Tokens {
    /**
     * A new token.
     *
     * @param token the secret, which cannot be retrieved again
     */
    record Created(ApiToken token, TokenInfo info) {}

    /**
     * Creates a token. It cannot have more scopes (NOT_PERMITTED) or expire later than this client's own token. A failover during the call
     * can leave an extra token whose secret was lost; {@link #list} shows it.
     *
     * @param scopes empty for all scopes of this client
     * @param ttl at least one second; empty for as long as this client's credential is valid
     * @param label a note for {@link #list}, of at most 100 bytes
     */
    CompletableFuture<Created> create(Set<TokenScope> scopes, Optional<Duration> ttl, String label);

    /** Returns the tokens that have not expired, oldest first. */
    CompletableFuture<List<TokenInfo>> list();

    /** Revokes a token and ends its sessions. Fails with UNKNOWN_TOKEN if the peer has no token with this id. */
    CompletableFuture<Void> revoke(String id);

    /** Like {@link #revoke}, for a token that has leaked. It also revokes the tokens that descend from it, except this client's own,
     * and pauses the webhooks and fails the schedules that any of them created. It also works after the token was revoked or has expired.
     */
    CompletableFuture<Void> revokeCompromised(String id);
}
