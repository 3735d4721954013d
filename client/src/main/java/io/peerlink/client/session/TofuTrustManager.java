package io.peerlink.client.session;

import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Fingerprint;
import io.peerlink.client.identity.KnownRouters;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A trust-on-first-use trust manager for one router.
 *
 * <p>It pins the first certificate that the router presents and rejects any other. The pin identifies the router, so
 * host names and validity dates are not checked. It runs on a network thread, where it reads a small file and, on first
 * use, appends to it.
 */
final class TofuTrustManager extends X509ExtendedTrustManager {
    private static final Logger LOGGER = LoggerFactory.getLogger(TofuTrustManager.class);

    private final KnownRouters known;
    private final String address;

    /** @param address the router's host:port */
    TofuTrustManager(KnownRouters known, String address) {
        this.known = known;
        this.address = address;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        try {
            compare(Fingerprint.of(chain[0]).text());
        } catch (PeerLinkException e) {
            throw new UntrustedRouterException(String.valueOf(e.getMessage()), e.hint());
        }
    }

    private void compare(String presented) throws UntrustedRouterException {
        String pinned = known.fingerprint(address).orElse("");
        if (pinned.isEmpty()) {
            pinned = known.remember(address, presented);
            LOGGER.warn("first connection to {}; pinned its certificate {}", address, presented);
        }
        if (!presented.equals(pinned)) {
            throw new UntrustedRouterException(
                    "the router presented certificate " + presented + ", but the pinned certificate is " + pinned,
                    "If the router has a new certificate, verify it (openssl x509 -fingerprint -sha256 -in FILE)"
                            + " and remove the line for " + address + " from " + known.file()
                            + ". Otherwise the connection may be intercepted.");
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw noClients();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw noClients();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw noClients();
    }

    private static CertificateException noClients() {
        return new CertificateException("this trust manager does not verify client certificates");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
