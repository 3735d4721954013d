package io.peerlink.server.edge.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.JwtAlgorithm;
import java.io.IOException;
import java.security.Key;
import java.text.ParseException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Verifies JWTs against the configured issuers, following RFC 8725.
 *
 * <p>The {@code iss} claim selects the issuer, and only the configuration decides its algorithms and keys. Headers that
 * name or carry a key ({@code jku}, {@code jwk}, {@code x5u}, {@code x5c}) are never used. Thread-safe.
 */
final class JwtVerifier {
    private static final int LENGTH_MAX = 8_192;
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]++\\.[A-Za-z0-9_-]++\\.[A-Za-z0-9_-]++");

    private final Map<String, Trusted> byIss = new HashMap<>();
    private final List<JwksCache> keySets = new ArrayList<>();
    private final List<Issuer> issuers;
    private final Executor work;
    /** By the SHA-256 of the JWT. A client without a session presents the same JWT with every call. */
    private final Cache<ByteString, VerifiedJwt> verified;

    private record Trusted(Issuer issuer, Function<Predicate<JwtKey>, CompletableFuture<List<JwtKey>>> keys) {}

    JwtVerifier(List<Issuer> issuers, Executor work, LongSupplier nanoTime) throws IOException {
        this.issuers = issuers;
        this.work = work;
        this.verified = Caffeine.newBuilder()
                .maximumSize(10_000)
                .expireAfterWrite(Duration.ofMinutes(1))
                .ticker(nanoTime::getAsLong)
                .executor(Runnable::run)
                .build();
        for (Issuer issuer : issuers) {
            byIss.put(issuer.iss(), trust(issuer, nanoTime));
        }
    }

    private Trusted trust(Issuer issuer, LongSupplier nanoTime) throws IOException {
        if (issuer.keys() instanceof Issuer.Jwks jwks) {
            JwksCache keySet = new JwksCache(issuer.name(), new JwksDownload(jwks.url()), nanoTime);
            keySets.add(keySet);
            return new Trusted(issuer, keySet::find);
        }
        Key key = issuer.keys() instanceof Issuer.SecretFile secret
                ? secret.read(issuer.algorithms())
                : ((Issuer.StaticKey) issuer.keys()).key();
        List<JwtKey> only = List.of(new JwtKey(key, null, null));
        return new Trusted(
                issuer,
                matches -> CompletableFuture.completedFuture(
                        only.stream().filter(matches).toList()));
    }

    /** See {@link JwtIssuers#refreshKeys}. */
    void refreshKeys() {
        keySets.forEach(JwksCache::refreshIfDue);
    }

    /** See {@link JwtIssuers#verify}. */
    CompletableFuture<VerifiedJwt> verify(String token, long nowMs) {
        if (token.length() > LENGTH_MAX || !FORM.matcher(token).matches()) {
            return CompletableFuture.failedFuture(malformed());
        }
        ByteString hash = ApiTokens.hash(token);
        VerifiedJwt known = verified.getIfPresent(hash);
        if (known != null && !known.holder().hasExpired(nowMs)) {
            return CompletableFuture.completedFuture(known);
        }
        try {
            return check(token, nowMs).thenApply(jwt -> {
                verified.put(hash, jwt);
                return jwt;
            });
        } catch (JwtException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<VerifiedJwt> check(String token, long nowMs) {
        SignedJWT jwt;
        JWTClaimsSet claims;
        try {
            jwt = SignedJWT.parse(token);
            claims = jwt.getJWTClaimsSet();
        } catch (ParseException | RuntimeException e) {
            // The parser's message can quote the JWT.
            throw malformed();
        }
        JWSHeader header = jwt.getHeader();
        if (header.getCriticalParams() != null || !header.isBase64URLEncodePayload()) {
            throw JwtException.invalid("the JWT uses a header extension that is not supported");
        }
        Trusted trusted = byIss.get(claims.getIssuer());
        if (trusted == null) {
            throw JwtException.invalid("the JWT's issuer is not configured (access.issuers)");
        }
        Issuer issuer = trusted.issuer();
        JwtAlgorithm algorithm = JwtAlgorithm.named(header.getAlgorithm().getName())
                .filter(issuer.algorithms()::contains)
                .orElseThrow(() -> JwtException.invalid("the JWT's algorithm is not allowed for its issuer"));
        Predicate<JwtKey> matches = key -> key.matches(header, algorithm);
        return withKeys(trusted, matches, candidates -> {
                    if (verifiesAny(candidates, jwt)) {
                        return CompletableFuture.completedFuture(true);
                    }
                    // Without a key id, a wrong signature is the only sign that the issuer has a new key.
                    return header.getKeyID() != null || candidates.isEmpty()
                            ? CompletableFuture.completedFuture(false)
                            : withKeys(
                                    trusted,
                                    matches.and(key -> !candidates.contains(key)),
                                    newer -> CompletableFuture.completedFuture(verifiesAny(newer, jwt)));
                })
                .thenApply(valid -> {
                    if (!valid) {
                        throw JwtException.invalid("the JWT's signature does not match a key of its issuer");
                    }
                    return new JwtClaims(issuer, claims).interpret(issuers, nowMs);
                });
    }

    private CompletableFuture<Boolean> withKeys(
            Trusted trusted, Predicate<JwtKey> matches, Function<List<JwtKey>, CompletableFuture<Boolean>> check) {
        CompletableFuture<List<JwtKey>> keys = trusted.keys().apply(matches);
        return keys.isDone() ? keys.thenCompose(check) : keys.thenComposeAsync(check, work);
    }

    private static boolean verifiesAny(List<JwtKey> keys, SignedJWT jwt) {
        return keys.stream().anyMatch(key -> key.verifies(jwt));
    }

    private static JwtException malformed() {
        return JwtException.invalid("the JWT is malformed, unsigned or longer than " + LENGTH_MAX + " characters");
    }
}
