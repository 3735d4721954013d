package io.peerlink.integration.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Nginx;
import io.peerlink.integration.support.NodeTests;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebSocketClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A router behind a real nginx, with {@code ops/nginx.conf} and with common mistakes. */
@Tag("parallel")
@Tag("extended")
final class NginxIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withTls()
            .operatedBy(Identity.generate("olive"))
            .withWeb()
            .with("access.registration = open")
            .with("connections.trusted-proxies = [\"127.0.0.1\"]")
            .with("limits.body-bytes = 1 MiB");

    private static final String UPGRADE = "proxy_set_header Upgrade $http_upgrade;";

    @TempDir
    private Path directory;

    @Test
    void largeBodiesEventsAndWebSocketsPass() throws IOException {
        try (Nginx nginx = new Nginx(directory, plainSite())) {
            WebClient ada = client(nginx).register("ada");

            try (EventReader events = ada.events("")) {
                ada.send("ada", "x".repeat(1 << 20)).expect(201);
                assertThat(events.next("id")).isEqualTo("ada~ada/1");
            }
            try (WebSocketClient socket = ada.attach("ada")) {
                socket.expect("attached");
            }
        }
    }

    @Test
    void withoutThePortInTheHostTheConsoleLoadsAndTheApiNamesTheSetting() throws Exception {
        try (Nginx nginx = new Nginx(directory, plainSite().replace("$http_host", "$host"))) {
            String origin = "http://" + nginx.address();

            HttpRequest script = HttpRequest.newBuilder(URI.create(origin + "/peerlink/console/peerlink/index.js"))
                    .version(HttpClient.Version.HTTP_1_1)
                    .header("Origin", origin)
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(script, BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
            assertThat(client(nginx)
                            .get("/v1/info", "Origin", origin)
                            .expect(403)
                            .text("hint"))
                    .contains("$http_host");
        }
    }

    @Test
    @Tag("long")
    void theConsoleWorksOrNamesTheWrongSetting() throws Exception {
        NodeTests.require();
        Tools.require("chromium");
        Path passwords = Files.writeString(directory.resolve("passwords"), "ann:{PLAIN}secret\n");
        String password = "auth_basic staff; auth_basic_user_file " + passwords + ";";

        try (Nginx complete = new Nginx(directory, site());
                Nginx withoutUpgrade = new Nginx(directory, site().replace(UPGRADE, ""));
                Nginx withPassword = new Nginx(directory, site().replace("auth_basic off;", password));
                Nginx withoutPort = new Nginx(directory, site().replace("$http_host", "$host"))) {
            String urls = Stream.of(complete, withoutUpgrade, withPassword, withoutPort)
                    .map(nginx -> "https://" + nginx.address() + "/peerlink")
                    .collect(Collectors.joining(" "));

            NodeTests.run("browser/proxy.js", directory, Map.of("ROUTER_URLS", urls));
        }
    }

    @Test
    @Tag("long")
    void theLongestWaitsEndBeforeTheDefaultTimeoutOfNginx() throws IOException {
        try (Nginx nginx = new Nginx(directory, plainSite())) {
            WebClient bea = client(nginx).register("bea");
            bea.register("away");
            bea.post("/v1/queues", "{'name':'empty'}").expect(201);
            bea.send("away", "unanswered").expect(201);

            List<CompletableFuture<WebResponse>> waits = List.of(
                    later(() -> bea.get("/v1/inbox?wait=60s").expect(200)),
                    later(() -> bea.post("/v1/queues/empty/leases?wait=60s", "").expect(200)),
                    later(() -> bea.get("/v1/conversations/away/messages/1/reply?wait=60s")
                            .expect(200)),
                    later(() -> bea.send("away?wait=delivered&timeout=60s", "x").expect(201)),
                    later(() -> bea.post("/v1/conversations/away/requests?timeout=60s", "x")
                            .expect(504, "NO_REPLY")));

            waits.forEach(CompletableFuture::join);
        }
    }

    private static CompletableFuture<WebResponse> later(Supplier<WebResponse> request) {
        return CompletableFuture.supplyAsync(request, task -> new Thread(task).start());
    }

    private static WebClient client(Nginx nginx) {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        return new WebClient(http, "http://" + nginx.address() + "/peerlink", "");
    }

    private static String plainSite() throws IOException {
        return site().replace(" ssl http2;", ";");
    }

    /** The shipped file, with the test's addresses and certificates. */
    private static String site() throws IOException {
        return Files.readString(Distribution.checkout().resolve("ops/nginx.conf"))
                .replaceAll("m.\\.example\\.org:7421", CLUSTER.routers().get(0).webAddress())
                .replace("listen 443", "listen @LISTEN@")
                .replace("example.org", "127.0.0.1")
                .replace(
                        "/etc/nginx/public.pem",
                        CLUSTER.shown().resolve("router.pem").toString())
                .replace(
                        "/etc/nginx/public.key",
                        CLUSTER.shown().resolve("router.key").toString())
                .replace("/etc/nginx/peerlink-ca.pem", CLUSTER.authority().toString());
    }
}
