package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A response may take longer to read than {@code connections.idle}. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class SlowReaderIT {
    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofOne().withWeb().with("limits.body-bytes = 1 MiB").with("connections.idle = 2s");

    @Test
    void aConnectionIsNotIdleWhileItsClientReads() throws Exception {
        WebClient ada = WebClient.of(CLUSTER.leader()).register("ada");
        // JSON needs six bytes for each of these characters, so the response exceeds the socket buffers.
        ada.send("ada", "\u0001".repeat(1 << 20)).expect(201);
        URI address = URI.create(ada.base());

        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(32 * 1024);
            socket.connect(new InetSocketAddress(address.getHost(), address.getPort()));
            String request = "GET /v1/inbox HTTP/1.0\r\nAuthorization: Bearer " + ada.token() + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; i < 40; i++) {
                socket.getInputStream().skipNBytes(16 * 1024);
                Thread.sleep(100);
            }

            String rest = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(rest.substring(rest.length() - 100))
                    .contains("\"cursor\"")
                    .endsWith("}\n");
        }
    }
}
