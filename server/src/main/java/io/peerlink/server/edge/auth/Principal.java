package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;

/**
 * An authenticated peer and what its credential permits.
 *
 * @param scopes a bit set of {@link Scope}s
 * @param tokenHash the SHA-256 of the API token; empty for a key or a JWT
 * @param issuer the configured name of the JWT's issuer; empty for a key or an API token
 * @param subject the SHA-256 of the JWT's subject; empty if there is none
 * @param expiresAtMs when the token expires; 0 for never
 * @param incarnation of the peer's session; 0 outside a session
 */
public record Principal(
        String peer,
        int scopes,
        ByteString tokenHash,
        String issuer,
        ByteString subject,
        long expiresAtMs,
        long incarnation) {
    /** Creates the principal of a peer that authenticated with its key, which grants all scopes. */
    public static Principal ofKey(String peer) {
        return new Principal(peer, Scope.ALL, ByteString.EMPTY, "", ByteString.EMPTY, 0, 0);
    }

    public static Principal ofJwt(String peer, String issuer, ByteString subject, int scopes, long expiresAtMs) {
        return new Principal(peer, scopes, ByteString.EMPTY, issuer, subject, expiresAtMs, 0);
    }

    public boolean isKey() {
        return tokenHash.isEmpty() && !isJwt();
    }

    public boolean isJwt() {
        return !issuer.isEmpty();
    }

    public Principal inSession(long sessionIncarnation) {
        return new Principal(peer, scopes, tokenHash, issuer, subject, expiresAtMs, sessionIncarnation);
    }

    public boolean has(Scope scope) {
        return scope.isIn(scopes)
                || (scope == Scope.SELF && Scope.MANAGE.isIn(scopes))
                || (scope == Scope.INTERACT && Scope.SEND.isIn(scopes));
    }

    /** Returns true if the application checks this user's texts. */
    public boolean hasCheckedTexts() {
        return (has(Scope.INTERACT) && !has(Scope.SEND)) || (scopes & Scope.CHECKED_TEXTS) != 0;
    }

    /** Returns the text, or nothing if the application checks this user's texts. Reasons and labels would bypass that check. */
    public String unchecked(String text) {
        return hasCheckedTexts() ? "" : text;
    }

    public boolean hasExpired(long nowMs) {
        return expiresAtMs != 0 && expiresAtMs <= nowMs;
    }
}
