package io.peerlink.integration.relay;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.identity.ApiToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.client.session.Endpoint;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.EventReader;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebSocketClient;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.RegisterRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three routers behind a real HAProxy, with the documented configuration. */
@Tag("parallel")
@Tag("extended")
@EnabledIf(
        value = "isPossible",
        disabledReason = "SKIPPED: load balancers are not tested, because haproxy is not installed")
final class LoadBalancerIT {
    private static final int PASS_THROUGH = 7401;
    private static final int TERMINATED = 7443;
    private static final int WEB = 443;
    private static final Path DATA_HOME = Distribution.scratch().resolve("LoadBalancerIT-operator");
    private static final Identity OPERATOR = Identity.loadOrCreate(DATA_HOME.resolve("peerlink/operators"), "ann");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .withTls()
            .withWeb()
            .operatedBy(OPERATOR)
            .with("access.registration = open")
            .with("connections { trusted-proxies = [\"127.0.0.1\"], proxy-protocol = true }")
            .with("limits.registrations-per-second = 1");

    private static @Nullable HaProxy running;

    /** In continuous integration, a missing HAProxy is a failure. */
    static boolean isPossible() {
        return Tools.find("haproxy").isPresent() || "true".equals(System.getenv("CI"));
    }

    @BeforeAll
    static void startProxy() throws Exception {
        assertThat(Tools.find("haproxy")).as("haproxy is installed").isPresent();
        CLUSTER.startAll();
        running = new HaProxy(CLUSTER);
    }

    @AfterAll
    static void stopProxy() {
        if (running != null) {
            running.close();
        }
    }

    /** Waits until the proxy has noticed that a restarted router is back, and spreads connections over all three. */
    @BeforeEach
    void awaitAllBackends() {
        for (int frontend : List.of(PASS_THROUGH, TERMINATED)) {
            RouterTrust trust = frontend == TERMINATED ? RouterTrust.authority(proxy().authority()) : CLUSTER.trust();
            Set<String> reached = new HashSet<>();
            try (ClusterClient status = new ClusterClient(PATIENCE, trust)) {
                await().ignoreExceptions().until(() -> {
                    reached.add(status.leadership(proxy().address(frontend)).routerId());
                    return reached.size() == CLUSTER.routers().size();
                });
            }
        }
    }

    private static HaProxy proxy() {
        return Objects.requireNonNull(running);
    }

    @Test
    @RouterProcesses(1)
    void keysWorkThroughTcpPassThroughAcrossALeaderKill() {
        String address = proxy().address(PASS_THROUGH);
        List<PeerLinkClient> clients = new ArrayList<>();
        try {
            // Consecutive connections go to different routers.
            for (String name : List.of("ada", "bea", "cem")) {
                clients.add(client(address, CLUSTER.trust())
                        .identity(Identity.generate(name))
                        .build()
                        .connect());
            }
            assertThat(clients)
                    .allSatisfy(client -> assertThat(
                                    client.attachment().orElseThrow().address())
                            .isEqualTo(address));
            assertThat(CLUSTER.routers())
                    .filteredOn(router -> CLUSTER.info(router).sessions() > 0)
                    .hasSizeGreaterThan(1);

            assertDeliversAcrossALeaderKill(clients);
        } finally {
            clients.forEach(PeerLinkClient::close);
        }
    }

    @Test
    @Tag("long")
    @RouterProcesses(1)
    void tokensWorkThroughTlsTerminationAcrossALeaderKill() throws IOException {
        String address = proxy().address(TERMINATED);
        // The routers' own addresses are not trusted under this CA, so the clients cannot bypass the proxy.
        RouterTrust trust = RouterTrust.authority(proxy().authority());
        List<PeerLinkClient> clients = new ArrayList<>();
        try {
            for (String name : List.of("dan", "eli", "fay")) {
                String token = register(address, proxy().authority(), "127.0.0.2", name);
                clients.add(
                        client(address, trust).token(ApiToken.of(token)).build().connect());
            }
            assertDeliversAcrossALeaderKill(clients);
            assertThat(clients.get(0).tokens().list().join()).hasSize(1);
        } finally {
            clients.forEach(PeerLinkClient::close);
        }

        assertThatThrownBy(() -> client(address, trust)
                        .identity(Identity.generate("keyed"))
                        .build()
                        .connect())
                .isInstanceOfSatisfying(
                        PeerLinkException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_SIGNATURE));
    }

    @Test
    void httpEventsAndWebSocketsWorkThroughTlsTermination() throws Exception {
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(trusting(proxy().authority()))
                .build();
        WebClient gus = new WebClient(http, "https://" + proxy().address(WEB), "").register("gus");
        WebClient hal = gus.register("hal");

        try (EventReader events = hal.events("")) {
            // Round robin takes the repeated requests and the sockets through every router.
            for (int i = 1; i <= CLUSTER.routers().size(); i++) {
                String first = gus.send("hal", "by http", "Idempotency-Key", "k" + i)
                        .expect(201)
                        .body();
                assertThat(gus.send("hal", "by http", "Idempotency-Key", "k" + i)
                                .body())
                        .isEqualTo(first);
                assertThat(events.next("id", "text")).isEqualTo("gus~hal/" + i + " by http");
            }
            for (int i = 1; i <= CLUSTER.routers().size(); i++) {
                try (WebSocketClient socket = gus.attach("gus")) {
                    socket.expect("attached");
                    socket.send(
                            "{'requests':{'first_sequence':1,'requests':[{'send':{'to':'hal','bodies':['aGk=']}}]}}");
                    socket.expect("outcomes");
                }
                assertThat(events.next("id"))
                        .isEqualTo("gus~hal/" + (CLUSTER.routers().size() + i));
            }
        }
        assertThat(hal.take().objects("items")).hasSize(2 * CLUSTER.routers().size());
    }

    @Test
    void theWebFrontendOffersHttp2() throws Exception {
        HttpClient http = HttpClient.newBuilder()
                .sslContext(trusting(proxy().authority()))
                .build();
        URI info = URI.create("https://" + proxy().address(WEB) + "/v1/info");

        HttpResponse<Void> response =
                http.send(HttpRequest.newBuilder(info).build(), HttpResponse.BodyHandlers.discarding());

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
    }

    /** Each client sends numbers to the next one. */
    private static void assertDeliversAcrossALeaderKill(List<PeerLinkClient> clients) {
        List<String> numbers = IntStream.range(0, 400).mapToObj(String::valueOf).toList();
        List<List<String>> inboxes = new ArrayList<>();
        for (PeerLinkClient client : clients) {
            List<String> inbox = new CopyOnWriteArrayList<>();
            client.subscribe(message -> inbox.add(message.text()));
            inboxes.add(inbox);
        }
        LocalRouter leader = CLUSTER.leader();
        List<CompletableFuture<?>> sends = new ArrayList<>();
        for (String number : numbers) {
            for (int i = 0; i < clients.size(); i++) {
                String next = clients.get((i + 1) % clients.size()).name();
                sends.add(clients.get(i).sendAsync(OutgoingMessage.text(next, number)));
            }
            if (number.equals("200")) {
                sends.get(0).join();
                CLUSTER.kill(leader);
            }
        }
        sends.forEach(CompletableFuture::join);
        await().until(() -> inboxes.stream().allMatch(inbox -> inbox.size() >= numbers.size()));
        assertThat(inboxes).allSatisfy(inbox -> assertThat(inbox).isEqualTo(numbers));
    }

    @ParameterizedTest
    @ValueSource(ints = {PASS_THROUGH, TERMINATED})
    void routersLimitRegistrationsByTheClientsOwnAddress(int frontend) throws IOException {
        String address = proxy().address(frontend);
        Path authority = frontend == TERMINATED ? proxy().authority() : CLUSTER.authority();
        String subnet = frontend == TERMINATED ? "127.0.1." : "127.0.2.";

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 300; i++) {
                        register(address, authority, subnet + 1, "greedy-" + frontend + "-" + i);
                    }
                })
                .hasMessageContaining("RATE_LIMITED");
        for (int i = 2; i <= 7; i++) {
            assertThat(register(address, authority, subnet + i, "modest-" + frontend + "-" + i))
                    .startsWith("plk_");
        }
    }

    @Test
    void onlyATrustedProxyMaySendAHeader() throws Exception {
        assertThatCode(() -> handshakeAfterHeader("127.0.0.1")).doesNotThrowAnyException();
        assertThatThrownBy(() -> handshakeAfterHeader("127.0.0.9")).isInstanceOf(IOException.class);
    }

    @Test
    @Tag("long")
    void theCommandLineAdministersTheClusterThroughOneAddress() throws Exception {
        String leader = CLUSTER.leader().id();

        assertThat(peerlink("cluster", "status"))
                .contains("n1", "n2", "n3", "LEADER")
                .doesNotContain("DOWN");
        // With round robin, each call could reach its target router by chance. Use one fixed address to prove that
        // calls to the others are
        // relayed.
        double relayedBefore = total("peerlink_relay_calls_total");
        peerlink("cluster", "status", "--servers", CLUSTER.follower().clientAddress());
        assertThat(total("peerlink_relay_calls_total")).isGreaterThanOrEqualTo(relayedBefore + 2);
        assertThat(peerlink("cluster", "leader").strip()).isEqualTo(leader);
        assertThat(peerlink("cluster", "members").lines().filter(line -> line.contains("true")))
                .singleElement()
                .asString()
                .startsWith(leader);
        assertThat(peerlink("cluster", "checkpoint").lines().filter(line -> line.contains("OK")))
                .hasSize(3);

        // Round robin sends these calls through every router.
        ClusterAdmin admin = new ClusterAdmin(
                List.of(proxy().address(PASS_THROUGH)), PATIENCE, CLUSTER.trust(), Optional.of(OPERATOR));
        for (int i = 0; i < 6; i++) {
            admin.createInvite(Optional.empty(), Duration.ofHours(1));
        }
        assertThat(admin.invites()).hasSize(6);
    }

    private static String peerlink(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(List.of(proxy().address(PASS_THROUGH)), DATA_HOME, arguments);
        command.environment().put("PEERLINK_CA", CLUSTER.authority().toString());
        command.environment().put("PEERLINK_OPERATOR", OPERATOR.name());
        return CommandResult.run(command, DATA_HOME, new byte[0])
                .assertStatus(0)
                .output();
    }

    private static ClientBuilder client(String address, RouterTrust trust) {
        return PeerLinkClient.builder()
                .servers(address)
                .trust(trust)
                .ownConnection(true)
                .connectTimeout(PATIENCE)
                .requestTimeout(PATIENCE);
    }

    /** Registers a name on a new connection from a loopback address, and returns its token. */
    private static String register(String address, Path authority, String from, String name) throws IOException {
        ManagedChannel channel = NettyChannelBuilder.forTarget(
                        address,
                        TlsChannelCredentials.newBuilder()
                                .trustManager(authority.toFile())
                                .build())
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress(from, 0);
                    }
                })
                .build();
        try {
            return AccountsGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .register(RegisterRequest.newBuilder().setName(name).build())
                    .getToken();
        } finally {
            channel.shutdownNow();
        }
    }

    private static void handshakeAfterHeader(String from) throws IOException, GeneralSecurityException {
        Endpoint router = Endpoint.of(CLUSTER.leader().clientAddress());
        SSLContext tls = trusting(CLUSTER.authority());
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(from, 0));
            socket.connect(new InetSocketAddress(router.host(), router.port()));
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream()
                    .write("PROXY TCP4 127.0.3.1 127.0.0.1 4711 7401\r\n".getBytes(StandardCharsets.US_ASCII));
            ((SSLSocket) tls.getSocketFactory().createSocket(socket, router.host(), router.port(), true))
                    .startHandshake();
        }
    }

    private static SSLContext trusting(Path authority) throws IOException, GeneralSecurityException {
        KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        authorities.load(null, null);
        try (InputStream pem = Files.newInputStream(authority)) {
            authorities.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls;
    }

    private static double total(String metric) {
        return CLUSTER.routers().stream()
                .mapToDouble(router -> Scrape.of(router).sum(metric))
                .sum();
    }
}
