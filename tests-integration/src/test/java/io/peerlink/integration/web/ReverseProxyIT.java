package io.peerlink.integration.web;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.Nginx;
import io.peerlink.integration.support.ProxyProcess;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.OpenApi;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A loopback router without operators, outside development mode, behind a real nginx or HAProxy on the same host. */
@Tag("parallel")
@Tag("extended")
final class ReverseProxyIT {
    private static final int WEB_PORT = LocalPorts.reserve();
    private static final String TRUSTED = "connections.trusted-proxies = [\"127.0.0.1\"]";
    private static final String OPEN = "access.registration = open";
    /** The tests put each request's client address in this header, so that they need no additional source addresses. */
    private static final String CLIENT = "X-Test-Client";

    private static final String FORWARD = "proxy_set_header X-Forwarded-For $http_x_test_client;";

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofOne().with("web.port = " + WEB_PORT).manuallyStarted();

    private final List<AutoCloseable> proxies = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stopProxies() throws Exception {
        for (AutoCloseable proxy : proxies) {
            proxy.close();
        }
    }

    @Test
    void aProxyThatLeavesNoTraceGivesNoRegistration() throws IOException {
        restartWith();

        nginx("proxy_http_version 1.1;").post("/v1/peers", "{'name':'eve'}").expect(403, "INVITE_NEEDED");
    }

    @Test
    void anUndeclaredProxyGivesNoAdministration() throws IOException {
        LocalRouter router = restartWith(OPEN);
        WebClient outsider = nginx("");
        WebClient bob = outsider.register("bob");

        assertThat(outsider.post("/v1/peers/bob/lock", "")
                        .expect(401, "OPERATOR_NEEDED")
                        .text("hint"))
                .contains("access.operators-file");
        OpenApi.operations().forEach((operation, description) -> {
            String security = description.get("security").toString();
            if (security.contains("operator")) {
                String[] parts = operation.replaceAll("\\{\\w+}", "1").split(" ", 2);
                // A back end shares some routes with operators.
                String code = security.contains("peer") ? "BAD_TOKEN" : "OPERATOR_NEEDED";
                outsider.request(parts[0], parts[1], "").expect(401, code);
            }
        });

        bob.get("/v1/me").expect(200);
        assertThat(outsider.get("/v1/info").text("operator_token_needed")).isEqualTo("true");
        assertThat(admin(router.clientAddress()).invites())
                .as("the gRPC port needs no key")
                .isEmpty();
    }

    @Test
    void aDeclaredProxyMakesEveryPortNeedAnOperator() throws IOException {
        LocalRouter router = restartWith(OPEN, TRUSTED, "connections.proxy-protocol = true");
        String proxy = haproxy("""
                mode tcp
                server n1 %s send-proxy-v2
                """.formatted(router.clientAddress()));

        assertThatThrownBy(() -> admin(proxy).backup(directory.resolve("backup")))
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OPERATOR_NEEDED));
        assertThat(Files.readString(router.log())).contains("registration is open behind a proxy");
    }

    @Test
    void limitsPerAddressApplyToTheForwardedAddress() throws IOException {
        restartWith(OPEN, TRUSTED, "connections { unattached-per-minute = 30, per-address = 5, new-per-second = 5 }");
        WebClient web = nginx(FORWARD);
        WebClient ann = web.register("ann");

        List<WebResponse> flood = IntStream.range(0, 80)
                .mapToObj(i -> web.get("/v1/me", CLIENT, "192.0.2.1"))
                .toList();
        assertThat(flood).extracting(WebResponse::status).containsOnly(401, 429).contains(429);
        // nginx opens a connection for each request. An authenticated client's connections do not count against the
        // connection rate.
        for (int i = 0; i < 100; i++) {
            ann.get("/v1/me", CLIENT, "192.0.2.2").expect(200);
        }

        List<CompletableFuture<WebResponse>> polls = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> ann.get("/v1/inbox?wait=50s", CLIENT, "192.0.2.3"), task -> new Thread(task).start()))
                .toList();
        await().until(() -> polls.stream().filter(CompletableFuture::isDone).count() == 3);
        ann.send("ann", "ends the polls", CLIENT, "192.0.2.2").expect(201);
        assertThat(polls.stream().map(CompletableFuture::join).filter(poll -> poll.status() == 429))
                .hasSize(3)
                .allSatisfy(refusal -> assertThat(refusal.text("detail")).contains("connections.per-address"));
    }

    @Test
    void recipientsDrainTheBacklogBelowTheDiskFloor() throws IOException {
        restartWith(OPEN);
        WebClient direct = client("127.0.0.1:" + WEB_PORT);
        String token = direct.register("dora").token();
        direct.as(token).send("dora", "waiting").expect(201);
        LocalRouter router = restartWith("disk-free-min = 1 PiB");
        String monitoringPort = router.httpAddress().replaceFirst(".*:", "");
        WebClient dora =
                client(haproxy("""
                mode http
                option httpchk GET /readyz
                server n1 127.0.0.1:%d check port %s inter 100ms fall 1 rise 1
                """.formatted(WEB_PORT, monitoringPort))).as(token);

        await().during(Duration.ofSeconds(1))
                .ignoreExceptions()
                .until(() -> dora.send("dora", "refused").status() == 507);

        assertThat(dora.take().column("items", "text")).contains("waiting");
        assertThat(Scrape.of(router).sum("peerlink_disk_low")).isEqualTo(1);
        assertThat(Scrape.get(router, "/readyz").body()).contains("below disk-free-min");
    }

    /** Replaces the settings of the previous test. */
    private static LocalRouter restartWith(String... settings) throws IOException {
        LocalRouter router = CLUSTER.routers().get(0);
        router.stop();
        String marker = "# settings of the test\n";
        String base = Files.readString(router.config()).split(marker, -1)[0];
        Files.writeString(router.config(), base + marker + "peerlink {\n" + String.join("\n", settings) + "\n}\n");
        router.start();
        await().ignoreExceptions()
                .until(() -> Scrape.get(router, "/readyz").body().contains("\"serving\":true")
                        && Scrape.get(router, "/readyz").body().contains("the router serves clients")
                        && client("127.0.0.1:" + WEB_PORT).get("/v1/info").status() == 200);
        return router;
    }

    private WebClient nginx(String directives) throws IOException {
        Nginx nginx = new Nginx(
                directory,
                String.format(
                        Locale.ROOT,
                        "server { listen @LISTEN@; location / { proxy_pass http://127.0.0.1:%d; %s } }",
                        WEB_PORT,
                        directives));
        proxies.add(nginx);
        return client(nginx.address());
    }

    /** Returns the address of a proxy with one {@code listen} section. */
    private String haproxy(String section) throws IOException {
        int port = LocalPorts.reserve();
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), """
                listen router
                timeout connect 5s
                timeout client 60s
                timeout server 60s
                bind 127.0.0.1:%d
                %s""".formatted(port, section));
        Process process = ProxyProcess.start(
                directory.resolve("haproxy.log"), List.of(port), "haproxy", "-db", "-n", "50", "-f", file.toString());
        proxies.add(process::destroyForcibly);
        return "127.0.0.1:" + port;
    }

    private static WebClient client(String address) {
        return new WebClient(
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build(), "http://" + address, "");
    }

    private static ClusterAdmin admin(String address) {
        return new ClusterAdmin(List.of(address), PATIENCE);
    }
}
