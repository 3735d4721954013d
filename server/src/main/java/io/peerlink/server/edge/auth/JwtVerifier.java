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
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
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
    /** How far the issuer's clock may be ahead. The expiry has no allowance, so that a session ends on time. */
    private static final long CLOCK_SKEW_MS = 60_000;

    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9_-]++\\.[A-Za-z0-9_-]++\\.[A-Za-z0-9_-]++");
    /** Not folded to lower case, because "Ann" and "ann" may be two users of the issuer. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private final Map<String, Trusted> byIss = new HashMap<>();
    private final Executor work;
    /** By the SHA-256 of the JWT. A client without a session presents the same JWT with every call. */
    private final Cache<ByteString, Principal> verified;

    private record Trusted(Issuer issuer, Function<Predicate<JwtKey>, CompletableFuture<List<JwtKey>>> keys) {}

    JwtVerifier(List<Issuer> issuers, Executor work, LongSupplier nanoTime) throws IOException {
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

    private static Trusted trust(Issuer issuer, LongSupplier nanoTime) throws IOException {
        if (issuer.keys() instanceof Issuer.Jwks jwks) {
            return new Trusted(issuer, new JwksCache(issuer.name(), new JwksDownload(jwks.url()), nanoTime)::find);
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

    /** See {@link JwtIssuers#verify}. */
    CompletableFuture<Principal> verify(String token, long nowMs) {
        if (token.length() > LENGTH_MAX || !FORM.matcher(token).matches()) {
            return CompletableFuture.failedFuture(malformed());
        }
        ByteString hash = ApiTokens.hash(token);
        Principal known = verified.getIfPresent(hash);
        if (known != null && !known.hasExpired(nowMs)) {
            return CompletableFuture.completedFuture(known);
        }
        try {
            return check(token, nowMs).thenApply(principal -> {
                verified.put(hash, principal);
                return principal;
            });
        } catch (JwtException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Principal> check(String token, long nowMs) {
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
        CompletableFuture<List<JwtKey>> keys = trusted.keys().apply(key -> key.matches(header, algorithm));
        Function<List<JwtKey>, Principal> finish = candidates -> {
            if (candidates.stream().noneMatch(key -> key.verifies(jwt))) {
                throw JwtException.invalid("the JWT's signature does not match a key of its issuer");
            }
            return principal(issuer, claims, nowMs);
        };
        return keys.isDone() ? keys.thenApply(finish) : keys.thenApplyAsync(finish, work);
    }

    @SuppressWarnings("JavaUtilDate") // Nimbus returns Dates
    private static Principal principal(Issuer issuer, JWTClaimsSet claims, long nowMs) {
        if (!claims.getAudience().contains(issuer.audience())) {
            throw JwtException.invalid("the JWT is not for this audience");
        }
        Date expiry = claims.getExpirationTime();
        if (expiry == null) {
            throw JwtException.invalid("the JWT has no expiry");
        }
        if (expiry.getTime() <= nowMs) {
            throw JwtException.invalid("the JWT has expired");
        }
        Date notBefore = claims.getNotBeforeTime();
        if (notBefore != null && notBefore.getTime() > nowMs + CLOCK_SKEW_MS) {
            throw JwtException.invalid("the JWT is not valid yet");
        }
        if (!(claims.getClaim(issuer.nameClaim()) instanceof String name)
                || !NAME.matcher(name).matches()) {
            throw JwtException.invalid("the JWT's claim " + issuer.nameClaim() + " is not a peer name in lower case");
        }
        int allowed = issuer.scopes().stream().mapToInt(Scope::bitOf).reduce(0, (a, b) -> a | b);
        int scopes = allowed & claimedScopes(issuer, claims);
        if (scopes == 0) {
            throw JwtException.invalid(
                    "the JWT's claim " + issuer.scopeClaim() + " has no scope that its issuer may grant");
        }
        return Principal.ofJwt(name, issuer.name(), scopes, expiry.getTime());
    }

    /** The claim is a string of words or an array. Other services' scopes are ignored. */
    private static int claimedScopes(Issuer issuer, JWTClaimsSet claims) {
        if (issuer.scopeClaim().isEmpty() || !claims.getClaims().containsKey(issuer.scopeClaim())) {
            return Scope.ALL;
        }
        Object claim = claims.getClaim(issuer.scopeClaim());
        List<?> words = List.of();
        if (claim instanceof String text) {
            words = List.of(text.split(" ", -1));
        } else if (claim instanceof List<?> array) {
            words = array;
        }
        int scopes = 0;
        for (Scope scope : Scope.values()) {
            scopes |= words.contains(scope.name().toLowerCase(Locale.ROOT)) ? scope.bit() : 0;
        }
        return scopes;
    }

    private static JwtException malformed() {
        return JwtException.invalid("the JWT is malformed, unsigned or longer than " + LENGTH_MAX + " characters");
    }
}
