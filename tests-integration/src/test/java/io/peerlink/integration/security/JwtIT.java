package io.peerlink.integration.security;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.Worker;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RotateKeyRequest;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** JWTs on every gRPC method for peers, in the SDK and on the command line. */
@Tag("parallel")
@Tag("extended")
final class JwtIT {
    private static final TestIssuer SHOP = new TestIssuer("shop");
    private static final TestIssuer FORUM = new TestIssuer("forum");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().with(SHOP.config()).with(FORUM.config());

    private final List<RawSession> connections = new ArrayList<>();

    @BeforeEach
    void awaitFormat() {
        try (ClusterClient cluster = new ClusterClient(PATIENCE)) {
            await().until(() ->
                    cluster.logFormats(CLUSTER.leader().clientAddress()).inForce() == Formats.NEWEST);
        }
    }

    @AfterEach
    void disconnectAndCheckTheLog() throws IOException {
        connections.forEach(RawSession::close);
        // Every JWT starts with eyJ, which is the Base64 encoding of its first JSON characters.
        for (LocalRouter router : CLUSTER.routers()) {
            assertThat(Files.readString(router.log())).doesNotContain("eyJ");
        }
    }

    @Test
    void theFirstCallOrAttachRegistersTheName() {
        RawSession bob = attach("first-bob", SHOP.valid("first-bob"));

        submit(FORUM.valid("first-alice"), Frames.send("first-bob", "hello"));

        var received = bob.send(Frames.subscribe(1)).next().getDeliveries().getDeliveries(0);
        assertThat(received.getMessages().getSender()).isEqualTo("first-alice");
        assertFails(() -> registerWithToken("first-bob"), ErrorCode.NAME_TAKEN);
    }

    @Test
    void aFollowerRelaysAJwtAndAllRoutersAgreeOnTheOwner() {
        try (RawSession follower = RawSession.open(CLUSTER.follower().clientAddress())) {
            follower.challenge("relayed");
            follower.send(Frames.frame(Attach.newBuilder().setToken(SHOP.valid("relayed"))));

            assertThat(follower.next().hasAttached()).isTrue();
        }

        assertGetsNothing("relayed", FORUM.valid("relayed"));
        CLUSTER.awaitEqualDigests();
    }

    @Test
    void anInvalidJwtGetsNothingAndRegistersNothing() {
        attach("bad-owner", SHOP.valid("bad-owner"));

        SHOP.invalid("bad-owner").values().forEach(jwt -> assertGetsNothing("bad-owner", jwt));
        SHOP.invalid("bad-unused").values().forEach(jwt -> assertGetsNothing("bad-unused", jwt));
        offer("bad-owner", SHOP.valid("bad-unused")).assertEndsWith(ErrorCode.BAD_TOKEN);

        assertThat(registerWithToken("bad-unused")).startsWith("plk_");
    }

    @Test
    void anIssuerCannotActAsANameThatItDoesNotOwn() {
        connect().attach(Identity.generate("owned-key"));
        submit(registerWithToken("owned-token"), Frames.createGroup("owned-group"));
        attach("owned-forum", FORUM.valid("owned-forum"));

        for (String name : List.of("owned-key", "owned-token", "owned-group", "owned-forum")) {
            assertGetsNothing(name, SHOP.valid(name));
        }
    }

    @Test
    void scopesLimitCallsSessionsAndNewTokens() {
        String sender = SHOP.scoped("scoped", "send", "openid");
        String manager = SHOP.scoped("scoped", "manage");
        var queries = QueriesGrpc.newBlockingStub(as(sender));

        assertThat(submit(sender, Frames.send("scoped", "hello")).hasSent()).isTrue();
        List.<ThrowingCallable>of(
                        () -> submit(manager, Frames.send("scoped", "hello")),
                        () -> submit(sender, Frames.createGroup("scoped-group")),
                        () -> queries.getHistory(GetHistoryRequest.newBuilder()
                                .setConversation("scoped~scoped")
                                .build()),
                        () -> queries.listPending(ListPendingRequest.getDefaultInstance()),
                        () -> queries.listBlocked(ListBlockedRequest.getDefaultInstance()),
                        () -> createToken(sender, TokenScope.SCOPE_SEND),
                        () -> createToken(manager, TokenScope.SCOPE_SEND),
                        () -> AccountsGrpc.newBlockingStub(as(SHOP.valid("scoped")))
                                .rotateKey(RotateKeyRequest.getDefaultInstance()))
                .forEach(call -> assertFails(call, ErrorCode.NOT_PERMITTED));
        attach("scoped", sender).send(Frames.subscribe(10)).assertEndsWith(ErrorCode.NOT_PERMITTED);
        attach("scoped", manager)
                .assertRefused(Frames.requests(1, Frames.send("scoped", "hello")), ErrorCode.NOT_PERMITTED);
        long now = System.currentTimeMillis();
        assertThat(createToken(manager, TokenScope.SCOPE_MANAGE).getInfo().getExpiresAtMs())
                .isBetween(now, now + Duration.ofHours(1).toMillis());
    }

    @Test
    void lockingTheNameShutsTheIssuerOutUntilTheCodeIsUsed() {
        String jwt = SHOP.valid("locked");
        RawSession session = attach("locked", jwt);
        String minted = createToken(jwt, TokenScope.SCOPE_SEND).getToken();

        String code = new ClusterAdmin(CLUSTER.servers(), PATIENCE)
                .lockPeer("locked", Duration.ofHours(1))
                .code();

        session.assertEndsWith(ErrorCode.WRONG_KEY);
        assertGetsNothing("locked", jwt);
        assertGetsNothing("locked", SHOP.valid("locked", Duration.ofMinutes(5)));
        assertGetsNothing("locked", minted);
        client("locked", () -> jwt).inviteCode(code).build().connect().close();
        assertThat(submit(jwt, Frames.send("locked", "back")).hasSent()).isTrue();
    }

    @Test
    void aSessionEndsWhenItsJwtExpires() {
        String jwt = SHOP.valid("expiring", Duration.ofSeconds(8));

        attach("expiring", jwt).assertEndsWith(ErrorCode.BAD_TOKEN);

        assertGetsNothing("expiring", jwt);
    }

    @Test
    void theSdkResumesWithAFreshJwtAndLosesNothing() {
        AtomicInteger calls = new AtomicInteger();
        Supplier<String> supplier = () -> switch (calls.incrementAndGet()) {
            case 1 -> SHOP.valid("sdk", Duration.ofSeconds(4));
            case 2 -> throw new IllegalStateException("the identity provider is down");
            case 3 -> SHOP.expired("sdk");
            default -> SHOP.valid("sdk");
        };
        List<String> sent = new ArrayList<>();
        List<String> received = new CopyOnWriteArrayList<>();

        try (PeerLinkClient client = client("sdk", supplier).build().connect()) {
            client.subscribe(message -> received.add(message.text()));
            do {
                String text = "message " + sent.size();
                sent.add(text);
                client.send(OutgoingMessage.text("sdk", text));
            } while (calls.get() < 4);
            await().until(() -> received.size() >= sent.size());
        }

        assertThat(received).isEqualTo(sent);
        try (PeerLinkClient refused = client("sdk", () -> SHOP.expired("sdk")).build()) {
            await().untilAsserted(() -> assertThatThrownBy(() -> refused.awaitAttached(Duration.ofMillis(1)))
                    .isInstanceOf(PeerLinkException.class)
                    .hasMessageContaining("expired"));
        }
    }

    @Test
    void theSdkKeepsAskingItsSupplierWithBackoff() {
        List<Long> callNanos = new CopyOnWriteArrayList<>();
        Supplier<String> supplier = () -> {
            callNanos.add(System.nanoTime());
            return callNanos.size() <= 4 ? SHOP.expired("patient") : SHOP.valid("patient");
        };

        try (PeerLinkClient client = client("patient", supplier).build()) {
            client.awaitAttached(PATIENCE);
        }

        assertThat(Duration.ofNanos(callNanos.get(4) - callNanos.get(0))).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void aWorkerOutlivesItsJwts() {
        AtomicInteger calls = new AtomicInteger();
        Supplier<String> supplier =
                () -> SHOP.valid("renewed", Duration.ofSeconds(calls.incrementAndGet() <= 3 ? 3 : 300));
        try (PeerLinkClient client = client("renewed", supplier).build().connect()) {
            WorkQueue queue = client.queue("renewed-q");
            queue.create(QueueOptions.defaults()).join();
            Worker worker = queue.work(job ->
                    client.sendAsync(OutgoingMessage.text("renewed-q", "next").withoutReceipts()));
            Worker idle = queue.work(job ->
                    client.sendAsync(OutgoingMessage.text("renewed-q", "next").withoutReceipts()));
            client.send(OutgoingMessage.text("renewed-q", "first"));

            await().until(() -> calls.get() > 3);

            assertThat(List.of(worker.stopped(), idle.stopped())).noneMatch(CompletableFuture::isDone);
        }
    }

    @Test
    void theCommandLineTakesTheNameFromTheJwt(@TempDir Path home) throws Exception {
        String forged = SHOP.forged("cli");

        run(home, SHOP.valid("cli"), "send", "cli", "--no-receipts", "hello").assertStatus(0);

        assertThat(QueriesGrpc.newBlockingStub(as(SHOP.valid("cli")))
                        .listPending(ListPendingRequest.getDefaultInstance())
                        .getCount())
                .isEqualTo(1);
        assertThat(run(home, forged, "send", "cli", "hello").assertStatus(7).errors())
                .contains("BAD_TOKEN")
                .doesNotContain(forged);
    }

    private static CommandResult run(Path home, String jwt, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(CLUSTER.servers(), home, arguments);
        command.environment().put("PEERLINK_TOKEN", jwt);
        return CommandResult.run(command, home, new byte[0]);
    }

    private static ClientBuilder client(String name, Supplier<String> jwts) {
        return PeerLinkClient.builder().servers(CLUSTER.servers()).jwt(name, jwts);
    }

    private void assertGetsNothing(String name, String token) {
        List<MethodDescriptor<?, ?>> calls = Stream.of(
                        RouterGrpc.getServiceDescriptor(),
                        QueriesGrpc.getServiceDescriptor(),
                        AccountsGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY
                        && !"Register".equals(method.getBareMethodName()))
                .toList();
        assertThat(calls).hasSizeGreaterThan(12);
        Channel channel = as(token);
        calls.forEach(method -> assertFails(() -> callWithEmptyRequest(channel, method), ErrorCode.BAD_TOKEN));
        offer(name, token).assertEndsWith(ErrorCode.BAD_TOKEN);
        connections.subList(connections.size() - 2, connections.size()).forEach(RawSession::close);
    }

    private String registerWithToken(String name) {
        return AccountsGrpc.newBlockingStub(connect().channel())
                .register(RegisterRequest.newBuilder().setName(name).build())
                .getToken();
    }

    private CreateTokenResponse createToken(String jwt, TokenScope scope) {
        return AccountsGrpc.newBlockingStub(as(jwt))
                .createToken(CreateTokenRequest.newBuilder().addScopes(scope).build());
    }

    private SubmitResponse submit(String token, Request request) {
        return RouterGrpc.newBlockingStub(as(token))
                .submit(SubmitRequest.newBuilder().setRequest(request).build());
    }

    private RawSession attach(String name, String jwt) {
        RawSession session = offer(name, jwt);
        assertThat(session.next().hasAttached()).isTrue();
        return session;
    }

    private RawSession offer(String name, String token) {
        RawSession session = connect();
        session.challenge(name);
        return session.send(Frames.frame(Attach.newBuilder().setToken(token)));
    }

    private Channel as(String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        return ClientInterceptors.intercept(connect().channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private RawSession connect() {
        RawSession session = RawSession.open(CLUSTER.leader().clientAddress());
        connections.add(session);
        return session;
    }

    private static <Q, R> void callWithEmptyRequest(Channel channel, MethodDescriptor<Q, R> method) {
        ClientCalls.blockingUnaryCall(
                channel, method, CallOptions.DEFAULT, method.parseRequest(InputStream.nullInputStream()));
    }

    private static void assertFails(ThrowingCallable call, ErrorCode code) {
        assertThatThrownBy(call).isInstanceOf(StatusRuntimeException.class).hasMessageContaining(": " + code + ": ");
    }
}
