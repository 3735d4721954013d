package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.admin.OperatorToken;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The long-running commands wait out a refusal that can end, or exit with its cause. */
@Tag("parallel")
@Tag("extended")
final class TemporaryRefusalIT {
    private static final Identity OPERATOR = Identity.generate("olive");
    private static final TestIssuer BRISK = new TestIssuer("brisk");
    private static final TestIssuer SLOW = new TestIssuer("slow");

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne()
            .withWeb()
            .operatedBy(OPERATOR)
            .with(BRISK.config("sends-per-minute = 30"))
            .with(SLOW.config("sends-per-minute = 1"));

    private final WebClient web = WebClient.of(CLUSTER.leader());
    private final WebClient operator = web.as(OperatorToken.create(OPERATOR, "peerlink-local", Duration.ofHours(1))
            .secret());

    @TempDir
    private Path data;

    @ParameterizedTest
    @ValueSource(strings = {"queue", "listen"})
    void aProgramRunsOnceAndItsReplyWaits(String kind) {
        String name = "brisk-" + kind;
        WebClient user = user(BRISK, name);
        WebClient asker = web.register(name + "-asker");
        String target = target(kind, user, asker, name);
        try (ShellProcess command = answering(kind, user, target)) {
            asker.send(target, "first").expect(201);
            command.awaitLine("Confirmed " + firstId(kind, name));
            spendAllowance(user, name);

            for (String text : List.of("second", "third")) {
                WebResponse answer =
                        asker.request("POST", "/v1/conversations/" + target + "/requests?timeout=50s", text);
                assertThat(answer.expect(200)
                                .json()
                                .getAsJsonObject("reply")
                                .get("text")
                                .getAsString())
                        .isEqualTo(text);
            }

            await().until(() -> command.output().size() >= 3);
            assertThat(command.output()).hasSize(3).allMatch(line -> line.startsWith("Confirmed "));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "listen"})
    void signalsEndTheWaitAndSpareTheAttempt(String kind) throws IOException, InterruptedException {
        String name = "slow-" + kind;
        WebClient user = user(SLOW, name);
        WebClient asker = web.register(name + "-asker");
        String target = target(kind, user, asker, name);
        asker.send(target, "question").expect(201);
        spendAllowance(user, name);
        try (ShellProcess command = answering(kind, user, target)) {
            command.awaitError("RATE_LIMITED");

            command.signal("TERM");
            if (kind.equals("listen")) {
                command.awaitError("stopping");
                command.signal("TERM");
            }

            assertThat(command.end()).isZero();
            assertThat(command.output()).isEmpty();
        }
        assertThat(asker.get("/v1/conversations/" + target + "/messages/1/status")
                        .column("recipients", "state"))
                .containsExactly("SENT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "listen"})
    void aSuspensionEndsACommandThatWaits(String kind) {
        String name = "suspended-" + kind;
        WebClient user = user(SLOW, name);
        WebClient asker = web.register(name + "-asker");
        String target = target(kind, user, asker, name);
        asker.send(target, "question").expect(201);
        spendAllowance(user, name);
        try (ShellProcess command = answering(kind, user, target)) {
            command.awaitError("RATE_LIMITED");

            operator.put("/v1/peers/" + name + "/suspension", "").expect(200);

            command.awaitError("error: SUSPENDED");
            assertThat(command.end()).isEqualTo(7);
            // The program did not fail. A worker only reports that it could not settle its job.
            assertThat(command.output()).allMatch(line -> line.startsWith("error: OUTCOME_UNKNOWN"));
        }
    }

    @Test
    void theMcpServerStatesTheWaitAndExitsAfterASuspension() {
        WebClient user = user(SLOW, "agent");
        WebClient asker = web.register("agent-asker");
        asker.send(target("queue", user, asker, "agent"), "question").expect(201);
        spendAllowance(user, "agent");
        try (ShellProcess server = start(user, "mcp")) {
            McpLines mcp = new McpLines(server);
            assertThat(mcp.call("take_job", "{'queue':'agent-jobs'}")).contains("agent-jobs/1");

            assertThat(mcp.call("finish_job", "{'id':'agent-jobs/1','text':'answer'}"))
                    .contains("RATE_LIMITED", "retry_after_seconds");
            assertThat(mcp.call("take_job", "{'queue':'agent-jobs'}")).contains("\"repeated\":true", "\"attempt\":1");

            operator.put("/v1/peers/agent/suspension", "").expect(200);
            server.awaitError("error: SUSPENDED");
            assertThat(server.end()).isEqualTo(7);
        }
    }

    private WebClient user(TestIssuer issuer, String name) {
        return web.as(issuer.valid(name, Duration.ofHours(1))).withNewToken("{}");
    }

    /** Returns the name at which the user takes work. A queue allows one attempt. */
    private static String target(String kind, WebClient user, WebClient asker, String name) {
        if (kind.equals("listen")) {
            return name;
        }
        asker.post("/v1/queues", "{'name':'" + name + "-jobs','max_attempts':1}")
                .expect(201);
        asker.put("/v1/groups/" + name + "-jobs/invitations/" + name, "").expect(204);
        assertThat(user.post("/v1/groups/" + name + "-jobs/join", "").status()).isLessThan(300);
        return name + "-jobs";
    }

    private static String firstId(String kind, String name) {
        return (kind.equals("listen") ? name + "~" + name + "-asker" : name + "-jobs") + "/1";
    }

    private void spendAllowance(WebClient user, String name) {
        web.register(name + "-sink");
        WebResponse response;
        do {
            response = user.request("POST", "/v1/conversations/" + name + "-sink/messages?receipts=none", "spent");
        } while (response.status() == 201);
        response.expect(429, "RATE_LIMITED");
    }

    private ShellProcess answering(String kind, WebClient user, String target) {
        String command = kind.equals("listen") ? "listen --max-attempts 1" : "queue work " + target;
        return start(user, command + " --reply --exec cat");
    }

    private ShellProcess start(WebClient user, String words) {
        ProcessBuilder command = ShellProcess.prepare(CLUSTER.servers(), data, words.split(" ", -1));
        command.environment().put("PEERLINK_TOKEN", user.token());
        return ShellProcess.start(command);
    }
}
