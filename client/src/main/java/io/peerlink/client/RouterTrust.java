package io.peerlink.client;

import io.peerlink.client.identity.KnownRouters;
import io.peerlink.text.UserText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * Determines whether a client uses TLS and how it verifies a router's certificate. Pass it to
 * {@link ClientBuilder#trust}. Immutable and thread-safe.
 */
public sealed interface RouterTrust {
    /** No TLS. Use it only on loopback or on a fully trusted network. */
    record PlainText() implements RouterTrust {}

    /**
     * TLS with certificate authorities. A router's certificate must be issued by one of them and must name the host
     * that the client connects to.
     *
     * @param certificates the trusted CA certificates
     */
    record Authorities(List<X509Certificate> certificates) implements RouterTrust {
        /** Copies the list. */
        public Authorities {
            certificates = List.copyOf(certificates);
        }
    }

    /**
     * TLS with trust on first use. The client pins the first certificate that each router presents and rejects any
     * other.
     *
     * @param known the store of pinned certificates
     */
    record FirstSight(KnownRouters known) implements RouterTrust {}

    /** Returns the configuration without TLS. */
    static RouterTrust plainText() {
        return new PlainText();
    }

    /**
     * Returns a TLS configuration that trusts the CA certificates in a PEM file. The file is read immediately.
     *
     * @throws IllegalArgumentException if the file cannot be read or contains no certificate
     */
    static RouterTrust authority(Path file) {
        try (InputStream in = new ByteArrayInputStream(UserText.pem(Files.readAllBytes(file)))) {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IllegalArgumentException(file + " contains no certificate");
            }
            return new Authorities(found);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("file not found: " + file, e);
        } catch (IOException | CertificateException e) {
            throw new IllegalArgumentException("cannot read the certificates in " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns a TLS configuration with trust on first use.
     *
     * @param file stores the pinned certificates and is created if missing; see {@link KnownRouters#defaultFile()}
     */
    static RouterTrust firstSight(Path file) {
        return new FirstSight(new KnownRouters(file));
    }

    /**
     * Returns true if the client may follow a redirect to an address that it does not otherwise know. With trust on
     * first use, the address must already be pinned, because the client would trust any server there. With a CA, the
     * certificate is verified as usual. Without TLS, there is nothing to verify.
     *
     * @param address the redirect target as host:port
     */
    default boolean followsTo(String address) {
        return !(this instanceof FirstSight seen) || seen.known().holds(address);
    }
}
