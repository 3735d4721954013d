package io.peerlink.server.edge.auth;

import com.google.protobuf.ByteString;
import com.nimbusds.jwt.JWTClaimsSet;
import io.peerlink.server.config.Issuer;
import io.peerlink.server.config.JwtAlgorithm;
import io.peerlink.server.edge.auth.ProviderException.Reason;
import java.io.IOException;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the authorization code flow with one issuer's provider. Every method blocks, and fails with {@link ProviderException}. Thread-safe.
 *
 * <p>The page keeps one secret, and the router keeps nothing. The PKCE verifier and the nonce are hashes of that secret and the issuer's
 * name. All providers share one redirect address, so the response's parameter {@code iss} must show that a code goes to the provider that
 * issued it (RFC 9207).
 */
public final class OpenIdProvider {
    private static final int ID_TOKEN_LENGTH_MAX = 32_768;
    private static final List<JwtAlgorithm> ALGORITHMS = Stream.of(JwtAlgorithm.values())
            .filter(algorithm -> !algorithm.usesSecret())
            .toList();

    private final Issuer issuer;
    private final List<Issuer> issuers;
    private final String clientId;
    private final ProviderClient client;
    private final JwksCache keys;
    private final Executor work;

    /**
     * @param displayName the claim {@code name}; empty if there is none
     * @param doubt for the operator, why the user is {@linkplain VerifiedJwt#unverified unverified}; otherwise empty
     */
    public record Identity(VerifiedJwt user, String displayName, String doubt) {}

    /** @param issuers all configured issuers, which may reserve a user's name */
    OpenIdProvider(Issuer issuer, List<Issuer> issuers, Executor work, LongSupplier nanoTime) throws IOException {
        this.issuer = issuer;
        this.issuers = issuers;
        this.clientId = issuer.provider().orElseThrow().clientId();
        this.client = new ProviderClient(issuer, nanoTime);
        this.keys = new JwksCache(issuer.name(), client::keySet, nanoTime);
        this.work = work;
    }

    /** Returns the address of the login page. */
    public String loginUrl(String redirectUri, String state, String secret) {
        String query = ProviderClient.form(
                "response_type",
                "code",
                "client_id",
                clientId,
                "redirect_uri",
                redirectUri,
                "scope",
                "openid email profile",
                "state",
                state,
                "nonce",
                derive("nonce", secret),
                "code_challenge",
                base64(Signatures.sha256(ByteString.copyFromUtf8(derive("verifier", secret)))),
                "code_challenge_method",
                "S256");
        URI page = client.metadata().authorization();
        return page + (page.getRawQuery() == null ? "?" : "&") + query;
    }

    /**
     * Exchanges the code, and returns the user whom the provider names.
     *
     * @param iss the response's parameter; empty if it has none
     */
    public Identity identify(String code, String iss, String redirectUri, String secret, LongSupplier realMillis) {
        requireOwnResponse(client.metadata(), iss);
        Map<String, Object> tokens = client.exchange(code, derive("verifier", secret), redirectUri);
        try {
            JWTClaimsSet claims = verify(tokens.get("id_token"));
            requireForThisSignIn(claims, secret, realMillis.getAsLong());
            return identity(complete(claims, tokens.get("access_token")));
        } catch (RuntimeException e) {
            throw ProviderException.of("its ID token", e);
        }
    }

    /** A single provider cannot be mixed up with another, so its pages need not pass the parameter on. */
    private void requireOwnResponse(ProviderMetadata known, String iss) {
        if (!iss.isEmpty() && !iss.equals(issuer.iss())) {
            throw new ProviderException(Reason.REFUSED, "the response's parameter iss names another provider");
        }
        if (iss.isEmpty() && known.sendsIss() && Issuer.haveSeveralProviders(issuers)) {
            throw new ProviderException(
                    Reason.REFUSED, "the page did not pass the response's parameter iss, which the provider announces");
        }
    }

    private JWTClaimsSet verify(@Nullable Object idToken) {
        if (!(idToken instanceof String token)) {
            throw new ProviderException(Reason.UNAVAILABLE, "its token endpoint returned no ID token");
        }
        ParsedJwt parsed = ParsedJwt.parse(token, ID_TOKEN_LENGTH_MAX);
        if (parsed.usesSecret()) {
            throw new ProviderException(
                    Reason.MISCONFIGURED, "its ID token is signed with the client secret" + ProviderMetadata.NEEDS_KEY);
        }
        return parsed.verify(ALGORITHMS, keys::find, work).join();
    }

    /** Applies section 3.1.3.7 of OpenID Connect Core. */
    private void requireForThisSignIn(JWTClaimsSet claims, String secret, long nowMs) {
        require(issuer.iss().equals(claims.getIssuer()), "is from another issuer");
        Object party = claims.getClaim("azp");
        require(
                claims.getAudience().contains(clientId)
                        && (party == null ? claims.getAudience().size() == 1 : clientId.equals(party)),
                "is for another audience");
        require(derive("nonce", secret).equals(claims.getClaim("nonce")), "has another nonce");
        require(claims.getSubject() != null && !claims.getSubject().isEmpty(), "has no subject");
        var _ = new JwtClaims(issuer, claims).expiresAtMs(nowMs);
    }

    private static void require(boolean condition, String fault) {
        if (!condition) {
            throw new ProviderException(Reason.REFUSED, "its ID token " + fault);
        }
    }

    /** Many providers give a user's claims only at the user info endpoint. The address and its flag then both come from there. */
    private Map<String, Object> complete(JWTClaimsSet token, @Nullable Object accessToken) {
        Map<String, Object> claims = token.getClaims();
        boolean hasUser = claims.get("name") != null || claims.get("email_verified") != null;
        boolean lacksFlag = claims.get("email_verified") == null
                && JwtClaims.needsVerifiedAddress(issuer, String.valueOf(claims.get(issuer.nameClaim())));
        boolean lacksDomain = !issuer.provider().orElseThrow().admit().domains().isEmpty()
                && (claims.get("email") == null || claims.get("email_verified") == null);
        if ((hasUser && claims.get(issuer.nameClaim()) != null && !lacksFlag && !lacksDomain)
                || !(accessToken instanceof String bearer)) {
            return claims;
        }
        Optional<Map<String, Object>> found = client.userInfo(bearer);
        require(
                found.isEmpty() || token.getSubject().equals(found.get().get("sub")),
                "is for another user than the user info");
        return found.filter(info -> info.get(issuer.nameClaim()) != null).orElse(claims);
    }

    private Identity identity(Map<String, Object> claims) {
        Object name = claims.get(issuer.nameClaim());
        if (name == null) {
            throw new ProviderException(
                    Reason.MISCONFIGURED,
                    "the provider gives no claim " + issuer.nameClaim() + " for this user (name-claim)");
        }
        // A sign-in has the issuer's scopes, so the provider's scope claim is left out.
        JWTClaimsSet.Builder naming = new JWTClaimsSet.Builder();
        Stream.of("sub", issuer.nameClaim(), "email", "phone_number", "hd")
                .flatMap(claim -> Stream.of(claim, claim + "_verified"))
                .forEach(claim -> naming.claim(claim, claims.get(claim)));
        JwtClaims named = new JwtClaims(issuer, naming.build());
        return new Identity(
                named.named(issuers, 0),
                claims.get("name") instanceof String text ? text : "",
                named.doubt(name.toString()).orElse(""));
    }

    private String derive(String purpose, String secret) {
        byte[] input = Signatures.fields(
                ByteString.copyFromUtf8("peerlink-sign-in-v1-" + purpose),
                ByteString.copyFromUtf8(issuer.name()),
                ByteString.copyFromUtf8(secret));
        return base64(Signatures.sha256(ByteString.copyFrom(input)));
    }

    private static String base64(ByteString bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
    }
}
