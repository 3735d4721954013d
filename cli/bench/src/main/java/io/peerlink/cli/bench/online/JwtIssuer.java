package io.peerlink.cli.bench.online;

import com.google.gson.JsonObject;
import io.peerlink.cli.files.OwnerOnly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs the users' JWTs with a random HS256 secret, which the routers read from a temporary file. Not thread-safe. */
public final class JwtIssuer {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int SECRET_BYTES = 32;
    private static final Duration VALID = Duration.ofDays(1);

    private final byte[] secret;
    private final Mac mac;

    public JwtIssuer() {
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        secret = bytes(HexFormat.of().formatHex(random));
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret, ALGORITHM));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks " + ALGORITHM, e);
        }
    }

    /** Writes the secret to the directory, and returns the configuration with which a router trusts this issuer. */
    public String install(Path directory) throws IOException {
        Path file = Files.write(OwnerOnly.file(directory.resolve("jwt-secret")), secret);
        return "access.issuers = [ { name = bench, iss = bench, audience = peerlink, algorithms = [HS256],"
                + " scopes = [send, receive, manage], secret-file = \""
                + file.toAbsolutePath() + "\" } ]\n";
    }

    public String tokenOf(String name) {
        JsonObject claims = new JsonObject();
        claims.addProperty("iss", "bench");
        claims.addProperty("aud", "peerlink");
        claims.addProperty("sub", name);
        claims.addProperty("exp", Instant.now().plus(VALID).getEpochSecond());
        String signed = encode(bytes("{\"alg\":\"HS256\",\"typ\":\"JWT\"}")) + "." + encode(bytes(claims.toString()));
        return signed + "." + encode(mac.doFinal(bytes(signed)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
