package io.peerlink.client;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Describes an API token without revealing it.
 *
 * @param id identifies the token for {@link Tokens#revoke}
 * @param label the note given at creation; may be empty
 * @param expiresAt empty if the token never expires
 */
public record TokenInfo(
        String id, Set<TokenScope> scopes, String label, Instant createdAt, Optional<Instant> expiresAt) {
    /** Copies the scopes. */
    public TokenInfo {
        scopes = Set.copyOf(scopes);
    }
}
