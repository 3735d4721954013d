package io.peerlink.text;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Maps the name claim of a JWT to a peer name. Stored names depend on this function, so it must never change. */
public final class IssuerNames {
    /** The limit of OpenID Connect for a subject. */
    public static final int CLAIM_LENGTH_MAX = 255;

    /** The length of a secret for {@link #conceal}. */
    public static final int SECRET_BYTES = 32;

    /** Not folded to lower case, because "Ann" and "ann" may be two users of the issuer. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    private static final int HASH_BYTES = 16;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{32}");
    /** The characters that remain of a 64-character name after the dot and the hash. */
    private static final int ISSUER_LENGTH_MAX = 31;

    private IssuerNames() {}

    /** Returns true if the claim is a valid peer name without any change. */
    public static boolean isPlain(String claim) {
        return NAME.matcher(claim).matches();
    }

    /** Returns the derived name for a claim, or empty if the claim is empty, too long or not valid Unicode. */
    public static Optional<String> derive(String issuer, String claim) {
        if (claim.isEmpty()
                || claim.codePointCount(0, claim.length()) > CLAIM_LENGTH_MAX
                || !StandardCharsets.UTF_8.newEncoder().canEncode(claim)) {
            return Optional.empty();
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(claim.getBytes(StandardCharsets.UTF_8));
            return Optional.of(prefix(issuer) + HexFormat.of().formatHex(hash, 0, HASH_BYTES));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /**
     * Returns the name that replaces a derived one under a secret. Without the secret, nobody can test which claim it stands for.
     *
     * @param derived a result of {@link #derive}
     */
    public static String conceal(String issuer, String derived, byte[] secret) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
            return prefix(issuer)
                    + HexFormat.of().formatHex(mac.doFinal(derived.getBytes(StandardCharsets.UTF_8)), 0, HASH_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }

    /** Returns true if {@link #derive} could return the name for this issuer. */
    public static boolean hasDerivedForm(String issuer, String name) {
        String prefix = prefix(issuer);
        return name.startsWith(prefix)
                && HASH.matcher(name.substring(prefix.length())).matches();
    }

    private static String prefix(String issuer) {
        return issuer.substring(0, Math.min(issuer.length(), ISSUER_LENGTH_MAX)) + ".";
    }
}
