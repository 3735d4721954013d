package io.peerlink.cli.bench.support;

import io.peerlink.client.RouterTrust;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.net.PemTrustOptions;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/** The Vert.x settings that the benchmarks' HTTP and WebSocket clients share. */
public final class WebClients {
    private WebClients() {}

    /** Starts Vert.x with one event loop thread. The caller closes it. */
    public static Vertx startVertx() {
        // Resolve names with the JDK, as the gRPC clients do.
        System.setProperty("vertx.disableDnsResolver", "true");
        return Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false)));
    }

    public static PemTrustOptions trusting(RouterTrust.Authorities authorities) {
        PemTrustOptions trusted = new PemTrustOptions();
        authorities.certificates().forEach(certificate -> trusted.addCertValue(pem(certificate)));
        return trusted;
    }

    private static Buffer pem(X509Certificate certificate) {
        try {
            return Buffer.buffer("-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n");
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("cannot encode a CA certificate: " + e.getMessage(), e);
        }
    }
}
