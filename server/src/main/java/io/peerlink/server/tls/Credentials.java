package io.peerlink.server.tls;

import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.grpc.util.CertificateUtils;
import io.peerlink.server.config.FilePermissions;
import io.peerlink.server.config.ServerConfig.PemFiles;
import io.peerlink.text.UserText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate, its private key, and the CA that verifies the other side. The key manager and the trust manager are stable objects whose
 * contents are reloaded from the files, and new connections use the new contents. Only one thread may call {@link #reload}. The other methods
 * are thread-safe.
 */
public final class Credentials {
    private static final Logger LOGGER = LoggerFactory.getLogger(Credentials.class);
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
    private static final byte[] PROBE = "peerlink".getBytes(StandardCharsets.US_ASCII);

    private final PemFiles files;
    private final String host;
    private final AdvancedTlsX509KeyManager identity = new AdvancedTlsX509KeyManager();
    private final AdvancedTlsX509TrustManager trust;
    private List<String> loaded;
    private Instant warned = Instant.EPOCH;
    private volatile @Nullable Expiry expiry;
    /** The last logged load error, to avoid repeating it on every reload. */
    private String lastError = "";

    private Credentials(PemFiles files, String host) throws IOException, GeneralSecurityException {
        this.files = files;
        this.host = host;
        this.trust = AdvancedTlsX509TrustManager.newBuilder()
                .setVerification(Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION)
                .build();
        this.loaded = contents();
        load(loaded);
    }

    /**
     * Loads the files.
     *
     * @param host the host name under which others reach this router
     * @throws IOException naming the unusable file and the reason
     */
    static Credentials read(PemFiles files, String host) throws IOException {
        try {
            return new Credentials(files, host);
        } catch (GeneralSecurityException e) {
            throw new IOException(describe(files, e), e);
        }
    }

    private static String describe(PemFiles files, Exception fault) {
        return files.certificate() + ", " + files.key() + " or " + files.authority() + " cannot be used: "
                + fault.getMessage();
    }

    /** Reloads the files if they have changed and are valid. Warns once a day if the certificate or an issuer expires soon. */
    void reload() {
        Instant now = Instant.now();
        if (expiry().isNear(now) && now.isAfter(warned.plus(WARNING_INTERVAL))) {
            warned = now;
            LOGGER.warn(
                    "{}: renew it (peerlink tls issue --replace); the router reloads it without a restart",
                    expiry().describe());
        }
        reloadFiles();
    }

    private void reloadFiles() {
        try {
            List<String> now = contents();
            if (!now.equals(loaded)) {
                load(now);
                loaded = now;
                lastError = "";
            }
        } catch (IOException | GeneralSecurityException e) {
            String why = describe(files, e);
            if (!why.equals(lastError)) {
                lastError = why;
                LOGGER.error("{}; keeping the previous certificate", why);
            }
        }
    }

    private List<String> contents() throws IOException {
        List<String> found = List.of(text(files.certificate()), text(files.key()), text(files.authority()));
        Optional<String> exposure = FilePermissions.exposure(files.key());
        if (exposure.isPresent()) {
            throw new IOException(files.key() + " " + exposure.get());
        }
        return found;
    }

    static String text(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException(file + " cannot be read");
        }
        return new String(UserText.pem(Files.readAllBytes(file)), StandardCharsets.ISO_8859_1);
    }

    private void load(List<String> contents) throws IOException, GeneralSecurityException {
        X509Certificate[] chain = certificates(contents.get(0), files.certificate());
        PrivateKey key = key(contents.get(1), files.key());
        X509Certificate[] authorities = certificates(contents.get(2), files.authority());
        chain[0].checkValidity();
        requirePair(key, chain[0]);
        Optional<String> missing = HostnameMatcher.missing(chain[0], host);
        if (missing.isPresent() && expiry != null) {
            throw new CertificateException("the certificate " + missing.get());
        }
        // At startup there is no previous certificate to keep, and clients that use another host name may still accept
        // this one.
        missing.ifPresent(fault -> LOGGER.error("the certificate in {} {}", files.certificate(), fault));
        identity.updateIdentityCredentials(chain, key);
        trust.updateTrustCredentials(authorities);
        Map<X509Certificate, Path> known = new HashMap<>();
        Stream.of(authorities).forEach(certificate -> known.put(certificate, files.authority()));
        Stream.of(chain).forEach(certificate -> known.put(certificate, files.certificate()));
        expiry = Expiry.of(chain[0], known);
        LOGGER.info("using the certificate in {}, valid until {}", files.certificate(), validUntil());
    }

    static X509Certificate[] certificates(String pem, Path file) throws CertificateException {
        X509Certificate[] found = CertificateUtils.getX509Certificates(stream(pem));
        if (found.length == 0) {
            throw new CertificateException(file + " contains no certificate");
        }
        return found;
    }

    static PrivateKey key(String pem, Path file) throws GeneralSecurityException {
        try {
            return PemKeys.parse(pem);
        } catch (InvalidKeySpecException e) {
            throw new InvalidKeySpecException(file + " " + PemKeys.NO_KEY, e);
        }
    }

    private static ByteArrayInputStream stream(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
    }

    static void requirePair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        Signature signature =
                Signature.getInstance(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
        signature.initSign(key);
        signature.update(PROBE);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(PROBE);
        if (!signature.verify(signed)) {
            throw new CertificateException("the key does not match the certificate");
        }
    }

    /** Returns when the current certificate or one of its issuers expires, whichever is first. */
    public Instant validUntil() {
        return expiry().time();
    }

    Expiry expiry() {
        return Objects.requireNonNull(expiry);
    }

    /** Returns the key manager that presents the certificate. */
    public X509ExtendedKeyManager identity() {
        return identity;
    }

    /** Returns the trust manager, which accepts certificates issued by the CA and verifies the host name of servers. */
    public X509ExtendedTrustManager trust() {
        return trust;
    }
}
