package io.peerlink.server.edge.auth;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.peerlink.server.config.JwtAlgorithm;
import java.text.ParseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A well-formed JWT whose signature has not been checked. Headers that name or carry a key ({@code jku}, {@code jwk}, {@code x5u},
 * {@code x5c}) are never used. Every method throws, or fails with, {@link JwtException}.
 */
record ParsedJwt(SignedJWT jwt, JWTClaimsSet claims) {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]++\\.[A-Za-z0-9_-]++\\.[A-Za-z0-9_-]++");

    /** Finds an issuer's keys. */
    interface KeySource {
        CompletableFuture<List<JwtKey>> find(Predicate<JwtKey> matches);
    }

    static ParsedJwt parse(String token, int lengthMax) {
        if (token.length() > lengthMax || !FORM.matcher(token).matches()) {
            throw malformed(lengthMax);
        }
        ParsedJwt parsed;
        try {
            SignedJWT jwt = SignedJWT.parse(token);
            parsed = new ParsedJwt(jwt, jwt.getJWTClaimsSet());
        } catch (ParseException | RuntimeException e) {
            // The parser's message can quote the JWT.
            throw malformed(lengthMax);
        }
        JWSHeader header = parsed.jwt.getHeader();
        if (header.getCriticalParams() != null || !header.isBase64URLEncodePayload()) {
            throw JwtException.invalid("the JWT uses a header extension that is not supported");
        }
        return parsed;
    }

    /** Returns true if the header names an algorithm with a shared secret. */
    boolean usesSecret() {
        return JwtAlgorithm.named(jwt.getHeader().getAlgorithm().getName())
                .filter(JwtAlgorithm::usesSecret)
                .isPresent();
    }

    static JwtException malformed(int lengthMax) {
        return JwtException.invalid("the JWT is malformed, unsigned or longer than " + lengthMax + " characters");
    }

    /**
     * Returns the claims if one of the keys has signed them.
     *
     * @param work verifies the signature after a download
     */
    CompletableFuture<JWTClaimsSet> verify(List<JwtAlgorithm> allowed, KeySource keys, Executor work) {
        JWSHeader header = jwt.getHeader();
        JwtAlgorithm algorithm = JwtAlgorithm.named(header.getAlgorithm().getName())
                .filter(allowed::contains)
                .orElseThrow(() -> JwtException.invalid("the JWT's algorithm is not allowed for its issuer"));
        Predicate<JwtKey> matches = key -> key.matches(header, algorithm);
        return withKeys(keys.find(matches), work, candidates -> {
                    if (isSignedByAny(candidates)) {
                        return CompletableFuture.completedFuture(true);
                    }
                    // Without a key id, a wrong signature is the only sign that the issuer has a new key.
                    return header.getKeyID() != null || candidates.isEmpty()
                            ? CompletableFuture.completedFuture(false)
                            : withKeys(
                                    keys.find(matches.and(key -> !candidates.contains(key))),
                                    work,
                                    newer -> CompletableFuture.completedFuture(isSignedByAny(newer)));
                })
                .thenApply(valid -> {
                    if (!valid) {
                        throw JwtException.invalid("the JWT's signature does not match a key of its issuer");
                    }
                    return claims;
                });
    }

    private static CompletableFuture<Boolean> withKeys(
            CompletableFuture<List<JwtKey>> keys,
            Executor work,
            Function<List<JwtKey>, CompletableFuture<Boolean>> check) {
        return keys.isDone() ? keys.thenCompose(check) : keys.thenComposeAsync(check, work);
    }

    private boolean isSignedByAny(List<JwtKey> keys) {
        return keys.stream().anyMatch(key -> key.verifies(jwt));
    }
}
