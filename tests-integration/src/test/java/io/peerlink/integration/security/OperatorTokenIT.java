package io.peerlink.integration.security;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.gson.JsonParser;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.client.RouterTrust;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.protocol.v1.AdministrationGrpc;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.InspectionGrpc;
import io.peerlink.protocol.v1.QueriesGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Operator tokens in the admin SDK, on the command line and on every operator call. */
@Tag("parallel")
@Tag("extended")
final class OperatorTokenIT {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Path LAPTOP = temporaryDirectory();
    private static final Identity ANN = Identity.loadOrCreate(LAPTOP.resolve("peerlink/operators"), "ann");

    private static final Identity VIEWER = Identity.generate("viewer");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofThree()
            .operatedBy(ANN)
            .with("access { " + OperatorEntry.of(VIEWER, true) + " }")
            .with("webhooks.allow = [\"http://127.0.0.1:1\"]");

    private final ClusterAdmin withKey =
            new ClusterAdmin(CLUSTER.servers(), PATIENCE, RouterTrust.plainText(), Optional.of(ANN));

    @AfterAll
    static void deleteTheKey() throws IOException {
        try (Stream<Path> files = Files.walk(LAPTOP)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void oneTokenWorksAtEveryRouterAndIsAuditedByName() throws IOException {
        OperatorToken token = withKey.createToken(HOUR);
        ClusterAdmin admin = new ClusterAdmin(CLUSTER.servers(), PATIENCE, RouterTrust.plainText(), token);

        admin.createInvite(Optional.of("by-token"), HOUR);

        assertThat(admin.invites())
                .singleElement()
                .satisfies(invite -> assertThat(invite.operator()).isEqualTo("ann"));
        try (ClusterClient cluster = new ClusterClient(PATIENCE, RouterTrust.plainText(), token)) {
            for (LocalRouter router : CLUSTER.routers()) {
                assertThat(cluster.router(router.clientAddress()).routerId()).isEqualTo(router.id());
                assertThat(Files.readString(router.log())).doesNotContain("plo_");
            }
        }
        try (RawSession follower = RawSession.open(CLUSTER.follower().clientAddress())) {
            assertThat(call(follower, token.secret(), AdministrationGrpc.getListInvitesMethod())
                            .getInvitesCount())
                    .as("relayed to the leader")
                    .isEqualTo(1);
        }
        List<String> audit = new ArrayList<>();
        for (LocalRouter router : CLUSTER.routers()) {
            Path file = router.data().resolve("audit.log");
            audit.addAll(Files.exists(file) ? Files.readAllLines(file) : List.of());
        }
        assertThat(audit)
                .noneMatch(line -> line.contains("plo_"))
                .anyMatch(line -> line.contains("by-token") && line.contains("\"ann\""));
        assertThatThrownBy(() -> admin.createToken(HOUR)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> withKey.createToken(Duration.ofHours(13)))
                .hasMessageContaining("access.operator-token-ttl");
    }

    @Test
    void aBadTokenGetsNothingFromAnyOperatorCall() {
        String clusterId = CLUSTER.info(CLUSTER.leader()).clusterId();
        List<String> bad = List.of(
                OperatorToken.create(ANN, clusterId, Duration.ofMillis(1)).secret(),
                OperatorToken.create(ANN, clusterId, Duration.ofDays(30)).secret(),
                OperatorToken.create(ANN, "another-cluster", HOUR).secret(),
                OperatorToken.create(Identity.generate("ann"), clusterId, HOUR).secret(),
                "plk_ann_" + "A".repeat(43));
        List<MethodDescriptor<?, ?>> calls =
                new ArrayList<>(AdministrationGrpc.getServiceDescriptor().getMethods());
        calls.remove(AdministrationGrpc.getGetChallengeMethod());
        calls.add(ClusterGrpc.getGetRouterMethod());
        calls.addAll(InspectionGrpc.getServiceDescriptor().getMethods());

        for (LocalRouter router : List.of(CLUSTER.leader(), CLUSTER.follower())) {
            try (RawSession connection = RawSession.open(router.clientAddress())) {
                bad.forEach(token -> calls.forEach(method -> assertThatThrownBy(() -> call(connection, token, method))
                        .as(method.getFullMethodName())
                        .hasMessageContaining("OPERATOR_NEEDED")));
            }
        }
        try (RawSession connection = RawSession.open(CLUSTER.leader().clientAddress())) {
            assertThatThrownBy(() ->
                            call(connection, withKey.createToken(HOUR).secret(), QueriesGrpc.getListGroupsMethod()))
                    .hasMessageContaining("BAD_TOKEN");
        }
    }

    @Test
    void aReadOnlyOperatorSeesOnlyTheOriginOfAWebhook() {
        ClusterAdmin viewer =
                new ClusterAdmin(CLUSTER.servers(), PATIENCE, RouterTrust.plainText(), Optional.of(VIEWER));
        try (TestPeer owner = CLUSTER.peer("hooked")) {
            owner.client()
                    .webhook()
                    .deliverTo("http://127.0.0.1:1/secret?key=secret")
                    .join();
        }

        assertThat(List.of(viewer, withKey))
                .extracting(
                        admin -> admin.recovery().webhooks("").items().get(0).url())
                .containsExactly("http://127.0.0.1:1", "http://127.0.0.1:1/secret?key=secret");
    }

    @Test
    void aReadOnlyOperatorCanMakeOnlyTheCallsThatChangeNothing(@TempDir Path backup) {
        ClusterAdmin viewer =
                new ClusterAdmin(CLUSTER.servers(), PATIENCE, RouterTrust.plainText(), Optional.of(VIEWER));
        String token = viewer.createToken(HOUR).secret();
        List<MethodDescriptor<?, ?>> calls =
                new ArrayList<>(AdministrationGrpc.getServiceDescriptor().getMethods());
        calls.addAll(InspectionGrpc.getServiceDescriptor().getMethods());

        for (LocalRouter router : List.of(CLUSTER.leader(), CLUSTER.follower())) {
            try (RawSession connection = RawSession.open(router.clientAddress())) {
                assertThat(call(connection, token, ClusterGrpc.getGetRouterMethod())
                                .getReadOnly())
                        .isTrue();
                for (MethodDescriptor<?, ?> method : calls) {
                    String outcome = String.valueOf(catchThrowable(() -> call(connection, token, method)));
                    if (method.getBareMethodName().matches("(Get|List|Trace).*")) {
                        assertThat(outcome)
                                .as(method.getFullMethodName())
                                .doesNotContain("NOT_PERMITTED", "OPERATOR_NEEDED");
                    } else {
                        assertThat(outcome)
                                .as(method.getFullMethodName())
                                .contains("NOT_PERMITTED", "viewer has the role read-only");
                    }
                }
            }
        }
        assertThatThrownBy(() -> viewer.backup(backup)).hasMessageContaining("read-only");
        assertThatThrownBy(() -> viewer.createInvite(Optional.empty(), HOUR)).hasMessageContaining("read-only");
    }

    @Test
    void theCommandLineCreatesAndUsesAToken(@TempDir Path elsewhere) throws Exception {
        ProcessBuilder create =
                ShellProcess.prepare(CLUSTER.servers(), LAPTOP, "operator", "token", "ann", "--ttl", "10m");
        String token =
                CommandResult.run(create, LAPTOP, new byte[0]).assertStatus(0).output();
        create.command().addAll(List.of("-o", "json"));
        String json =
                CommandResult.run(create, LAPTOP, new byte[0]).assertStatus(0).output();
        ProcessBuilder use = ShellProcess.prepare(CLUSTER.servers(), elsewhere, "cluster", "members");

        CommandResult.run(use, elsewhere, new byte[0]).assertStatus(7);
        use.environment().put("PEERLINK_OPERATOR_TOKEN", token);
        assertThat(CommandResult.run(use, elsewhere, new byte[0])
                        .assertStatus(0)
                        .output())
                .contains(CLUSTER.leader().clientAddress());
        assertThat(JsonParser.parseString(json).getAsJsonObject().keySet()).contains("token", "expires_at");
    }

    @Test
    void theConsoleCommandReportsADisabledWebPort() throws Exception {
        assertThat(console("--operator", "ann").assertStatus(5).errors())
                .contains("the web port is disabled", "web.port");
    }

    @Test
    void theConsoleCommandPrintsASignInLink() throws Exception {
        String base = "https://peerlink.example.com";
        String link = console("--operator", "ann", "--ttl", "10m", "--url", base + "/")
                .assertStatus(0)
                .output()
                .strip();

        assertThat(link).startsWith(base + "/console#operator=plo_");
        OperatorToken token = OperatorToken.of(link.substring(link.indexOf('=') + 1));
        assertThat(token.expiresAt()).isBetween(Instant.now(), Instant.now().plus(Duration.ofMinutes(10)));
        try (ClusterClient cluster = new ClusterClient(PATIENCE, RouterTrust.plainText(), token)) {
            LocalRouter router = CLUSTER.follower();
            assertThat(cluster.router(router.clientAddress()).routerId()).isEqualTo(router.id());
        }
        assertThat(console("--url", base).assertStatus(7).errors()).contains("--operator NAME");
        assertThat(console("--url", base + "/path").assertStatus(2).errors()).contains("--url must be");
    }

    private static CommandResult console(String... options) throws Exception {
        ProcessBuilder command = ShellProcess.prepare(CLUSTER.servers(), LAPTOP, "console");
        command.command().addAll(List.of(options));
        return CommandResult.run(command, LAPTOP, new byte[0]);
    }

    private static <Q, R> R call(RawSession connection, String token, MethodDescriptor<Q, R> method) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        Channel channel =
                ClientInterceptors.intercept(connection.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
        return ClientCalls.blockingUnaryCall(
                channel, method, CallOptions.DEFAULT, method.parseRequest(InputStream.nullInputStream()));
    }

    /** JUnit creates a static {@code @TempDir} too late for the cluster's configuration. */
    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("operator");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
