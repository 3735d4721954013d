package io.peerlink.integration.security;

import static io.peerlink.protocol.v1.TokenScope.SCOPE_MANAGE;
import static io.peerlink.protocol.v1.TokenScope.SCOPE_RECEIVE;
import static io.peerlink.protocol.v1.TokenScope.SCOPE_SEND;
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
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.CreateTokenRequest;
import io.peerlink.protocol.v1.CreateTokenResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.GetHistoryRequest;
import io.peerlink.protocol.v1.Header;
import io.peerlink.protocol.v1.ListBlockedRequest;
import io.peerlink.protocol.v1.ListInvitationsRequest;
import io.peerlink.protocol.v1.ListPendingRequest;
import io.peerlink.protocol.v1.ListTokensRequest;
import io.peerlink.protocol.v1.Messages;
import io.peerlink.protocol.v1.QueriesGrpc;
import io.peerlink.protocol.v1.RegisterRequest;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.RevokeTokenRequest;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.protocol.v1.Subscribe;
import io.peerlink.protocol.v1.TokenInfo;
import io.peerlink.protocol.v1.TokenScope;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** API tokens and single requests, as a client uses them with nothing but generated gRPC stubs. */
@Tag("parallel")
@Tag("extended")
final class ApiTokenIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree();

    private final List<RawSession> connections = new ArrayList<>();

    @AfterEach
    void disconnect() {
        connections.forEach(RawSession::close);
    }

    @Test
    @RouterProcesses(1)
    void aRepeatedSendGetsItsFirstResponseAfterAFailover() throws IOException {
        String alice = register("repeat-alice");
        String bob = register("repeat-bob");
        Request.Builder send = Frames.send("repeat-bob", "build 117 is green").toBuilder();
        send.getSendBuilder().setInReplyTo("Team/4").addHeaders(header("Trace-Id", "größe 7"));
        SubmitResponse first = submit(alice, send.build(), "build-117");

        LocalRouter killed = CLUSTER.leader();
        CLUSTER.kill(killed);
        CLUSTER.leaderOtherThan(killed);

        assertThat(submit(alice, send.build(), "build-117")).isEqualTo(first);
        assertFails(() -> submit(alice, Frames.send("repeat-bob", "red"), "build-117"), ErrorCode.IDEMPOTENCY_CONFLICT);
        Messages received = attach("repeat-bob", bob)
                .send(Frames.subscribe(10))
                .next()
                .getDeliveries()
                .getDeliveries(0)
                .getMessages();
        assertThat(received.getHeadersList()).containsExactly(header("trace-id", "größe 7"));
        assertThat(received.getInReplyTo()).isEqualTo("team/4");
        assertThat(QueriesGrpc.newBlockingStub(as(bob))
                        .getHistory(history("repeat-alice~repeat-bob"))
                        .getMessagesList())
                .containsExactly(received);
        CLUSTER.start(killed);
        CLUSTER.awaitEqualDigests();
        for (LocalRouter router : CLUSTER.routers()) {
            assertThat(Files.readString(router.log())).doesNotContain("plk_");
        }
    }

    @Test
    void aRevokedExpiredOrForgedTokenGetsNothingFromAnyCall() {
        String owner = register("bad-owner");
        register("bad-victim");
        CreateTokenResponse revoked = create(owner, 0);
        CreateTokenResponse expiring = create(owner, 3_000);
        RawSession revokedSession = attach("bad-owner", revoked.getToken());
        RawSession expiringSession = attach("bad-owner", expiring.getToken());

        AccountsGrpc.newBlockingStub(as(owner))
                .revokeToken(RevokeTokenRequest.newBuilder()
                        .setId(revoked.getInfo().getId())
                        .build());

        revokedSession.assertEndsWith(ErrorCode.BAD_TOKEN);
        expiringSession.assertEndsWith(ErrorCode.BAD_TOKEN);
        List<MethodDescriptor<?, ?>> calls = Stream.of(
                        RouterGrpc.getServiceDescriptor(),
                        QueriesGrpc.getServiceDescriptor(),
                        AccountsGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getType() == MethodDescriptor.MethodType.UNARY
                        && !"Register".equals(method.getBareMethodName()))
                .toList();
        assertThat(calls).hasSizeGreaterThan(12);
        for (String bad : List.of(
                revoked.getToken(),
                expiring.getToken(),
                owner.replace("bad-owner", "bad-victim"),
                "plk_bad-owner_" + "A".repeat(43),
                owner + "A",
                "nonsense")) {
            calls.forEach(method -> assertFails(() -> callWithEmptyRequest(as(bad), method), ErrorCode.BAD_TOKEN));
            offer("bad-owner", bad).assertEndsWith(ErrorCode.BAD_TOKEN);
        }
        offer("bad-victim", owner).assertEndsWith(ErrorCode.BAD_TOKEN);
        assertThat(AccountsGrpc.newBlockingStub(as(owner))
                        .listTokens(ListTokensRequest.getDefaultInstance())
                        .getTokensList())
                .extracting(TokenInfo::getLabel)
                .containsExactly("registration");
    }

    @Test
    void scopesLimitSingleCallsAndSessions() {
        String owner = register("scoped");
        String sender = create(owner, 0, SCOPE_SEND).getToken();
        String receiver = create(owner, 0, SCOPE_RECEIVE).getToken();
        String manager = create(owner, 0, SCOPE_MANAGE).getToken();
        var queries = QueriesGrpc.newBlockingStub(as(sender));

        assertThat(submit(sender, Frames.send("scoped", "hello"), "").hasSent()).isTrue();
        assertThat(submit(manager, Frames.createGroup("scoped-group"), "").hasDone())
                .isTrue();
        List.<ThrowingCallable>of(
                        () -> submit(receiver, Frames.send("scoped", "hello"), ""),
                        () -> submit(sender, Frames.createGroup("scoped-other"), ""),
                        () -> submit(sender, Frames.markRead("scoped~scoped", 0), ""),
                        () -> queries.getHistory(history("scoped~scoped")),
                        () -> queries.listPending(ListPendingRequest.getDefaultInstance()),
                        () -> queries.listBlocked(ListBlockedRequest.getDefaultInstance()),
                        () -> queries.listInvitations(ListInvitationsRequest.getDefaultInstance()),
                        () -> AccountsGrpc.newBlockingStub(as(sender))
                                .listTokens(ListTokensRequest.getDefaultInstance()),
                        () -> create(sender, 0, SCOPE_SEND),
                        () -> create(manager, 0, SCOPE_SEND))
                .forEach(call -> assertFails(call, ErrorCode.NOT_PERMITTED));

        attach("scoped", receiver)
                .assertRefused(Frames.requests(1, Frames.send("scoped", "hello")), ErrorCode.NOT_PERMITTED);
        attach("scoped", sender).send(Frames.subscribe(10)).assertEndsWith(ErrorCode.NOT_PERMITTED);
        ClientFrame receiptsOnly = ClientFrame.newBuilder()
                .setSubscribe(Subscribe.newBuilder().setCredit(10).setReceiptsOnly(true))
                .build();
        var skipped = attach("scoped", sender).send(receiptsOnly).next().getDeliveries();
        assertThat(skipped.getUpToInboxSequence()).isEqualTo(1);
        assertThat(skipped.getDeliveriesList()).isEmpty();

        RawSession session = offer("scoped", sender);
        String sessionToken = session.next().getAttached().getSessionToken();
        assertFails(() -> session.queries(sessionToken).getHistory(history("scoped~scoped")), ErrorCode.NOT_PERMITTED);
    }

    @Test
    void invalidInputIsRefusedAndSendsNothing() {
        String token = register("invalid");
        List<List<Header>> badHeaders = List.of(
                IntStream.range(0, 33).mapToObj(i -> header("h" + i, "")).toList(),
                List.of(header("a", "ü".repeat(2_048))),
                List.of(header("a", "1"), header("A", "2")),
                List.of(header("a b", "1")),
                List.of(header("", "1")),
                List.of(header("a", "1\r\nSet-Cookie: x")));
        for (List<Header> headers : badHeaders) {
            Request.Builder send = Frames.send("invalid", "x").toBuilder();
            send.getSendBuilder().addAllHeaders(headers);
            assertFails(() -> submit(token, send.build(), ""), ErrorCode.BAD_HEADERS);
        }
        Request.Builder reply = Frames.send("invalid", "x").toBuilder();
        reply.getSendBuilder().setInReplyTo("team/0");

        assertFails(() -> submit(token, reply.build(), ""), ErrorCode.BAD_ID);
        assertFails(() -> submit(token, Frames.send("invalid", "x"), "k".repeat(256)), ErrorCode.BAD_REQUEST);
        assertFails(() -> submit(token, Frames.createGroup("invalid-group"), "key"), ErrorCode.BAD_REQUEST);
        assertFails(() -> submit(token, Request.getDefaultInstance(), ""), ErrorCode.BAD_REQUEST);
        assertFails(() -> create(token, 1), ErrorCode.BAD_TTL);
        assertFails(() -> register("invalid"), ErrorCode.NAME_TAKEN);
        assertFails(() -> register("not a name"), ErrorCode.BAD_NAME);
        assertThat(QueriesGrpc.newBlockingStub(as(token))
                        .listPending(ListPendingRequest.getDefaultInstance())
                        .getCount())
                .isZero();
    }

    private String register(String name) {
        try (ClusterClient cluster = new ClusterClient(PATIENCE)) {
            await().until(() ->
                    cluster.logFormats(CLUSTER.leader().clientAddress()).inForce() == Formats.NEWEST);
        }
        return AccountsGrpc.newBlockingStub(connect().channel())
                .register(RegisterRequest.newBuilder().setName(name).build())
                .getToken();
    }

    private CreateTokenResponse create(String token, long ttlMs, TokenScope... scopes) {
        return AccountsGrpc.newBlockingStub(as(token))
                .createToken(CreateTokenRequest.newBuilder()
                        .setTtlMs(ttlMs)
                        .addAllScopes(List.of(scopes))
                        .build());
    }

    private SubmitResponse submit(String token, Request request, String idempotencyKey) {
        return RouterGrpc.newBlockingStub(as(token))
                .submit(SubmitRequest.newBuilder()
                        .setRequest(request)
                        .setIdempotencyKey(idempotencyKey)
                        .build());
    }

    private RawSession attach(String name, String token) {
        RawSession session = offer(name, token);
        assertThat(session.next().getAttached().getSupportedFormat()).isEqualTo(Formats.NEWEST);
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

    private static GetHistoryRequest history(String conversation) {
        return GetHistoryRequest.newBuilder().setConversation(conversation).build();
    }

    private static Header header(String name, String value) {
        return Header.newBuilder().setName(name).setValue(value).build();
    }

    private static void assertFails(ThrowingCallable call, ErrorCode code) {
        assertThatThrownBy(call).isInstanceOf(StatusRuntimeException.class).hasMessageContaining(": " + code + ": ");
    }
}
