package io.peerlink.integration.support;

import com.google.gson.Gson;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A JWT issuer with a fresh Ed25519 key. Pass {@link #config()} to {@link TestCluster#with}; a cluster can have several.
 * It signs with the JDK alone, so it shares no code with the router's verifier.
 */
public final class TestIssuer {
    private static final String AUDIENCE = "peerlink";
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final String name;
    private final KeyPair keys = generate();

    /** @param name the issuer's name in the configuration */
    public TestIssuer(String name) {
        this.name = name;
    }

    /** The configuration line that makes routers trust this issuer. */
    public String config() {
        return config("");
    }

    /** Like {@link #config()}, with further settings of the issuer. */
    public String config(String settings) {
        return entry(
                "key = \"" + Base64.getEncoder().encodeToString(keys.getPublic().getEncoded()) + "\"\n" + settings);
    }

    /** Like {@link #config()}, for routers that download {@link #keySet} from this URL. */
    public String configWithKeySet(String url) {
        return entry("jwks-url = \"" + url + "\"");
    }

    private String entry(String settings) {
        return "access.issuers += { name = " + name + ", iss = \"" + iss() + "\", audience = " + AUDIENCE
                + ", algorithms = [EdDSA], scopes = [send, receive, manage], " + settings + " }";
    }

    /** The public key as a JSON Web Key Set. */
    public String keySet() {
        byte[] encoded = keys.getPublic().getEncoded();
        String x = base64(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
        return new Gson().toJson(Map.of("keys", List.of(Map.of("kty", "OKP", "crv", "Ed25519", "x", x))));
    }

    /** A JWT with all scopes, valid for an hour. */
    public String valid(String peer) {
        return valid(peer, LIFETIME);
    }

    /** A JWT with all scopes. Its expiry is rounded down to a whole second. */
    public String valid(String peer, Duration lifetime) {
        return sign(claims(peer, lifetime), keys.getPrivate());
    }

    /** A JWT with only these scopes: {@code send}, {@code receive} or {@code manage}. */
    public String scoped(String peer, String... scopes) {
        return with(peer, "scope", String.join(" ", scopes));
    }

    public String expired(String peer) {
        return valid(peer, Duration.ofSeconds(-5));
    }

    public String wrongAudience(String peer) {
        return with(peer, "aud", "another-service");
    }

    /** Valid claims, signed with another key. */
    public String forged(String peer) {
        return sign(claims(peer, LIFETIME), generate().getPrivate());
    }

    /** Valid claims with the algorithm {@code none}. */
    public String unsigned(String peer) {
        return signingInput("none", claims(peer, LIFETIME)) + ".";
    }

    /** Valid claims under HS256, with this issuer's public key as the secret. */
    public String algorithmConfusion(String peer) {
        String input = signingInput("HS256", claims(peer, LIFETIME));
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(keys.getPublic().getEncoded(), "HmacSHA256"));
            return input + "." + base64(mac.doFinal(input.getBytes(StandardCharsets.US_ASCII)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Every kind of JWT for this name that routers must refuse with {@code BAD_TOKEN}, by description. */
    public Map<String, String> invalid(String peer) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("expired", expired(peer));
        all.put("wrong audience", wrongAudience(peer));
        all.put("forged", forged(peer));
        all.put("alg none", unsigned(peer));
        all.put("algorithm confusion", algorithmConfusion(peer));
        all.put("unknown issuer", with(peer, "iss", "https://unknown.invalid"));
        all.put("no known scope", scoped(peer, "openid"));
        return all;
    }

    /** A valid JWT for this subject, with one more claim. */
    public String with(String peer, String claim, Object value) {
        return with(peer, Map.of(claim, value));
    }

    /** A valid JWT for this subject, with further claims. */
    public String with(String peer, Map<String, Object> further) {
        Map<String, Object> claims = claims(peer, LIFETIME);
        claims.putAll(further);
        return sign(claims, keys.getPrivate());
    }

    private String iss() {
        return "https://" + name + ".invalid";
    }

    private Map<String, Object> claims(String peer, Duration lifetime) {
        long expiry = Instant.now().plus(lifetime).getEpochSecond();
        return new LinkedHashMap<>(Map.of("iss", iss(), "aud", AUDIENCE, "sub", peer, "exp", expiry));
    }

    private static String sign(Map<String, Object> claims, PrivateKey key) {
        String input = signingInput("EdDSA", claims);
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(input.getBytes(StandardCharsets.US_ASCII));
            return input + "." + base64(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String signingInput(String alg, Map<String, Object> claims) {
        return json(Map.of("alg", alg, "typ", "JWT")) + "." + json(claims);
    }

    private static String json(Map<String, ?> object) {
        return base64(new Gson().toJson(object).getBytes(StandardCharsets.UTF_8));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static KeyPair generate() {
        try {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
