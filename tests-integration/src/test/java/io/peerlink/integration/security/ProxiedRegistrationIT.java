package io.peerlink.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Frames;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebSocketClient;
import io.peerlink.protocol.v1.AccountsGrpc;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.Challenge;
import io.peerlink.protocol.v1.CreateInviteRequest;
import io.peerlink.protocol.v1.RegisterRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code registration = auto} on loopback routers whose configuration declares no proxy. Followers relay the calls. */
@Tag("parallel")
@Tag("extended")
final class ProxiedRegistrationIT {
    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree().withWeb();

    @Test
    void aForwardedRequestNeedsAnInvite() {
        for (LocalRouter router : CLUSTER.routers()) {
            WebClient web = WebClient.of(router);
            String request = "{\"name\":\"web-" + router.id() + "\"}";
            for (String header : List.of("X-Forwarded-For", "x-forwarded-proto", "Forwarded", "X-Real-IP", "Via")) {
                web.request("POST", "/v1/peers", request, header, "127.0.0.1").expect(403, "INVITE_NEEDED");
                assertThat(web.get("/v1/info", header, "127.0.0.1").text("registration"))
                        .isEqualTo("invite");
            }

            assertThat(web.get("/v1/info").text("registration")).isEqualTo("open");
            web.request("POST", "/v1/peers", request).expect(201);
        }
    }

    @Test
    void aForwardedRequestRegistersWithAnInvite() {
        WebClient web = WebClient.of(CLUSTER.leader());
        String code = web.post("/v1/invites", "{}").expect(201).text("code");

        web.request("POST", "/v1/peers", "{\"name\":\"ida\",\"invite\":\"" + code + "\"}", "Via", "1.1 caddy")
                .expect(201);
    }

    @Test
    void aForwardedGrpcCallNeedsAnInvite() {
        Metadata forwarded = new Metadata();
        forwarded.put(Metadata.Key.of("x-forwarded-for", Metadata.ASCII_STRING_MARSHALLER), "192.0.2.1");
        for (LocalRouter router : CLUSTER.routers()) {
            String name = "grpc-" + router.id();

            assertThatThrownBy(() -> register(channel(router).overrideAuthority("chat.example.com"), name))
                    .hasMessageContaining("requires an invite");
            assertThatThrownBy(() -> register(
                            channel(router).intercept(MetadataUtils.newAttachHeadersInterceptor(forwarded)), name))
                    .hasMessageContaining("requires an invite");

            assertThat(register(channel(router), name)).startsWith("plk_" + name);
        }
    }

    @Test
    void aForwardedSessionCannotRegisterAKey() throws InvalidProtocolBufferException {
        for (LocalRouter router : CLUSTER.routers()) {
            Identity key = Identity.generate("key-" + router.id());
            try (WebSocketClient socket = WebClient.of(router).webSocket("X-Forwarded-For", "192.0.2.1")) {
                socket.send(JsonFormat.printer().print(Frames.hello(key.name())));
                Challenge.Builder challenge = Challenge.newBuilder();
                JsonFormat.parser().merge(socket.expect("challenge").toString(), challenge);
                socket.send(JsonFormat.printer().print(Frames.frame(Frames.attach(key, challenge.build()))));

                socket.expectError("INVITE_NEEDED");
            }
        }
    }

    @Test
    void aForwardedGrpcCallerIsNoOperator() {
        ManagedChannel channel =
                channel(CLUSTER.leader()).overrideAuthority("chat.example.com").build();
        try {
            assertThatThrownBy(() -> AdministrationGrpc.newBlockingStub(channel)
                            .createInvite(CreateInviteRequest.getDefaultInstance()))
                    .hasMessageContaining("needs an operator");
        } finally {
            channel.shutdownNow();
        }
    }

    private static ManagedChannelBuilder<?> channel(LocalRouter router) {
        return ManagedChannelBuilder.forTarget(router.clientAddress()).usePlaintext();
    }

    private static String register(ManagedChannelBuilder<?> builder, String name) {
        ManagedChannel channel = builder.build();
        try {
            return AccountsGrpc.newBlockingStub(channel)
                    .register(RegisterRequest.newBuilder().setName(name).build())
                    .getToken();
        } finally {
            channel.shutdownNow();
        }
    }
}
