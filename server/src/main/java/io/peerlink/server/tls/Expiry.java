package io.peerlink.server.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The certificate that expires first among those that a connection needs: the router's own, its intermediates and its CA.
 *
 * @param file the file that holds the certificate
 */
public record Expiry(Instant time, String subject, Path file) {
    private static final Duration WARNING_PERIOD = Duration.ofDays(30);

    /**
     * Follows the issuers of a certificate. Where there are several, as after cross-signing, it takes the path that lasts longest. A CA
     * that is not on a path does not count, because a file keeps the old CA during a replacement.
     *
     * @param known the certificates of the chain and of the CA, each with its file
     */
    static Expiry of(X509Certificate certificate, Map<X509Certificate, Path> known) {
        Map<X509Certificate, Path> others = new HashMap<>(known);
        Expiry own = new Expiry(
                certificate.getNotAfter().toInstant(),
                certificate.getSubjectX500Principal().getName(),
                Optional.ofNullable(others.remove(certificate)).orElseThrow());
        if (isIssuedBy(certificate, certificate)) {
            return own;
        }
        return others.keySet().stream()
                .filter(issuer -> isIssuedBy(certificate, issuer))
                .map(issuer -> of(issuer, others))
                .max(Comparator.comparing(Expiry::time))
                .map(own::earlier)
                .orElse(own);
    }

    private static boolean isIssuedBy(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    Expiry earlier(Expiry other) {
        return other.time.isBefore(time) ? other : this;
    }

    /** Returns true if fewer than 30 days are left. */
    public boolean isNear(Instant now) {
        return now.isAfter(time.minus(WARNING_PERIOD));
    }

    /** Returns a sentence that names the certificate and the time. */
    public String describe() {
        return "the certificate in " + file + " expires at " + time + " (" + subject + ")";
    }
}
