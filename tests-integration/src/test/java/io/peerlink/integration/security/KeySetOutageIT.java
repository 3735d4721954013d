package io.peerlink.integration.security;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader dies while the login provider is down. */
@Tag("extended")
@Tag("parallel")
// A router logs its keys on a pool that the routers of one JVM would share.
@RouterProcesses(3)
final class KeySetOutageIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final HttpServer PROVIDER = serve(SHOP.keySet());

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withWeb()
            .with(SHOP.configWithKeySet(
                    "http://127.0.0.1:" + PROVIDER.getAddress().getPort() + "/keys"));

    @AfterAll
    static void stopProvider() {
        PROVIDER.stop(0);
    }

    @Test
    void theNewLeaderHasTheKeys() {
        WebClient.of(CLUSTER.leader()).as(SHOP.valid("before")).get("/v1/me").expect(200);
        for (LocalRouter router : CLUSTER.routers()) {
            await().until(() -> Files.readString(router.log()).contains("signature keys of JWT issuer shop"));
        }
        PROVIDER.stop(0);

        CLUSTER.kill(CLUSTER.leader());

        WebClient.of(CLUSTER.leader()).as(SHOP.valid("after")).get("/v1/me").expect(200);
    }

    private static HttpServer serve(String keySet) {
        byte[] body = keySet.getBytes(StandardCharsets.UTF_8);
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/keys", exchange -> {
                try (exchange) {
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                }
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
