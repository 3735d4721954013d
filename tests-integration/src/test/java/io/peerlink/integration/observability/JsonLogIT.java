package io.peerlink.integration.observability;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import io.grpc.StatusRuntimeException;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RawSession;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.protocol.v1.ListGroupsRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** With JSON logging, every line is an object with stable keys, and no line contains a secret or a message body. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class JsonLogIT {
    private static final String BODY = "the-body-that-nobody-else-may-see";
    private static final int USAGE = 2;

    private static final TestIssuer ISSUER = new TestIssuer("shop");

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofOne().with(ISSUER.config()).in(Map.of("PEERLINK_LOG_FORMAT", "json"));

    @TempDir
    private Path scratch;

    @Test
    void everyLineIsAnObjectAndNoneHoldsASecret() throws IOException {
        LocalRouter router = CLUSTER.leader();
        List<String> secrets = List.of(
                BODY,
                Base64.getEncoder().encodeToString(BODY.getBytes(StandardCharsets.UTF_8)),
                usedInvite(),
                usedToken());
        try (TestPeer alice = CLUSTER.peer("log-alice");
                TestPeer bob = CLUSTER.peer("log-bob")) {
            alice.client().sendAsync(OutgoingMessage.text(bob.name(), BODY)).join();
            // Rejected input is the most likely to be logged.
            assertThat(alice.client()
                            .sendAsync(OutgoingMessage.text("nobody-at-all", BODY))
                            .handle((receipt, failure) -> failure != null)
                            .join())
                    .isTrue();
            bob.leave();
            bob.reconnect();
        }
        CLUSTER.restartGracefully(router);

        List<String> lines = Files.readAllLines(router.log());
        assertThat(lines).hasSizeGreaterThan(5);
        assertThat(messages(lines)).anyMatch(message -> message.contains("listening for clients"));
        assertThat(String.join("\n", lines)).doesNotContain(secrets);
    }

    @Test
    void theLogNamesEachReasonForARefusedJwtOnceAndHasNoRatisLines() throws IOException {
        ClusterAdmin admin = new ClusterAdmin(CLUSTER.servers(), PATIENCE);
        List<String> refused =
                List.of(ISSUER.expired("a"), ISSUER.expired("b"), ISSUER.expired("c"), ISSUER.wrongAudience("a"));

        refused.forEach(jwt -> assertThatThrownBy(() -> admin.peerName(jwt)).hasMessageContaining("JWT"));

        List<String> lines = Files.readAllLines(CLUSTER.leader().log());
        assertThat(messages(lines))
                .filteredOn(message -> message.startsWith("refused a JWT from /127.0.0.1:"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("expired"),
                        second -> assertThat(second).contains("aud"));
        assertThat(String.join("\n", lines)).doesNotContain(refused);
        assertThat(lines)
                .filteredOn(line -> line.contains("\"level\":\"INFO\""))
                .isNotEmpty()
                .noneMatch(line -> line.contains("org.apache.ratis"));
    }

    private static List<String> messages(List<String> lines) {
        return lines.stream()
                .map(line -> {
                    JsonObject event = new Gson().fromJson(line, JsonObject.class);
                    assertThat(event.keySet())
                            .contains("timestamp", "level", "threadName", "loggerName", "formattedMessage");
                    return event.get("formattedMessage").getAsString();
                })
                .toList();
    }

    private static String usedInvite() {
        String code = new ClusterAdmin(CLUSTER.servers(), PATIENCE, CLUSTER.trust(), Optional.empty())
                .createInvite(Optional.empty(), Duration.ofHours(1))
                .code();
        PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .trust(CLUSTER.trust())
                .identity(Identity.generate("log-invited"))
                .inviteCode(code)
                .build()
                .connect()
                .close();
        return code;
    }

    /** Uses a token once unchanged, and once inside an invalid token. */
    private static String usedToken() {
        try (RawSession session = RawSession.open(CLUSTER.leader().clientAddress())) {
            String token = session.attach(Identity.generate("log-token")).getSessionToken();
            session.queries(token).listGroups(ListGroupsRequest.getDefaultInstance());
            assertThatThrownBy(() -> session.queries(token + "0").listGroups(ListGroupsRequest.getDefaultInstance()))
                    .isInstanceOf(StatusRuntimeException.class);
            return token;
        }
    }

    @Test
    void startupFailureIsLoggedAsJson() throws Exception {
        Path file = Files.writeString(scratch.resolve("n1.conf"), "peerlink.tick = 1h");

        Ended refused = server("json", "-c", file.toString());

        assertThat(refused.status()).isEqualTo(USAGE);
        assertThat(messages(refused.lines()))
                .anyMatch(message -> message.startsWith("error: CONFIG " + file + ": 1: peerlink.tick 1h"));
    }

    @Test
    void unknownLogFormatIsRejected() throws Exception {
        Ended refused = server("xml", "dev");

        assertThat(refused.status()).isEqualTo(USAGE);
        assertThat(refused.lines()).contains("error: USAGE PEERLINK_LOG_FORMAT must be text or json, not xml");
    }

    private record Ended(int status, List<String> lines) {}

    private static Ended server(String format, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Distribution.home().resolve("bin/peerlink-server").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PEERLINK_LOG_FORMAT", format);
        builder.environment().put("PEERLINK_NO_BUILD", "1");
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return new Ended(process.exitValue(), said.lines().toList());
    }
}
