package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.TestCluster;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("parallel")
@Tag("extended")
final class StalledTlsReaderIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().withTls().withWeb().with("shutdown.drain = 1s");

    @Test
    void theWebPortStopsCleanly() throws Exception {
        LocalRouter router = CLUSTER.leader();
        URI web = URI.create("https://" + router.webAddress());
        try (Socket socket = trusting().getSocketFactory().createSocket()) {
            socket.setReceiveBufferSize(4_096);
            socket.connect(new InetSocketAddress(web.getHost(), web.getPort()));
            // Far more than the kernel buffers, so that the router's writes stall.
            String request = "GET /v1/openapi.json HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.repeat(60).getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");

            router.stop();
        }

        assertThat(router.log()).content().contains("stopped").doesNotContain("did not stop cleanly");
    }

    private static SSLContext trusting() throws Exception {
        KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        authorities.load(null, null);
        try (InputStream pem = Files.newInputStream(CLUSTER.authority())) {
            authorities.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
