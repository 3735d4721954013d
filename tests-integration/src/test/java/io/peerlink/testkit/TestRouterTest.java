package io.peerlink.testkit;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.ConnectionState;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(PeerLinkExtension.class)
final class TestRouterTest {

    @Test
    void keepsAMessageAcrossARestart(TestRouter router) throws Exception {
        PeerLinkClient alice = router.client("alice");
        PeerLinkClient bob = router.client("bob");
        alice.send(OutgoingMessage.text("bob", "hello"));

        router.restart();

        CompletableFuture<String> received = new CompletableFuture<>();
        bob.subscribe(message -> received.complete(message.text()));
        assertThat(received).succeedsWithin(PATIENCE).isEqualTo("hello");
        try (InputStream description =
                router.webAddress().resolve("/v1/openapi.json").toURL().openStream()) {
            assertThat(description).asString(StandardCharsets.UTF_8).contains("openapi");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void usesNoPortThatAnOutgoingConnectionCanTake(TestRouter router) throws IOException {
        String[] range = Files.readAllLines(Path.of("/proc/sys/net/ipv4/ip_local_port_range"))
                .get(0)
                .split("\\s+", -1);

        assertThat(List.of(
                        URI.create("//" + router.address()).getPort(),
                        router.webAddress().getPort()))
                .noneMatch(port -> port >= Integer.parseInt(range[0]) && port <= Integer.parseInt(range[1]));
    }

    @Test
    void appliesSettingsAndDeletesItsData() {

        Path data;
        try (TestRouter router = TestRouter.start("limits.body-bytes = 10")) {
            data = router.dataDirectory();
            assertThatThrownBy(() -> router.client("alice").send(OutgoingMessage.text("alice", "more than ten bytes")))
                    .hasMessageContaining("10");
        }

        assertThat(data.getParent()).doesNotExist();
    }

    /** Runs in a separate JVM, because other tests start threads concurrently. */
    @Test
    void leavesNoThreadThatKeepsTheJvmAlive() throws Exception {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(program.onExit()).succeedsWithin(PATIENCE.multipliedBy(2));
            assertThat(program.exitValue()).isZero();
        } finally {
            program.destroyForcibly();
        }
    }

    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            try (TestRouter router = TestRouter.start()) {
                router.client("alice").send(OutgoingMessage.text("alice", "hello"));
            }
        }
    }

    @Test
    void namesAnInvalidSetting() {
        assertThatThrownBy(() -> TestRouter.start("limits.body-byte = 10")).hasMessageContaining("limits.body-byte");
    }

    @Test
    void aFatalFaultStopsTheRouterButNotTheJvm() throws IOException {
        // Without ticks the log is idle, so the router probes its disk.
        TestRouter router = TestRouter.start("tick = 1m");
        PeerLinkClient alice = router.client("alice");

        Path probe = router.dataDirectory().resolve("disk.probe");
        await().ignoreExceptions().until(() -> {
            Files.deleteIfExists(probe);
            return Files.isDirectory(Files.createDirectory(probe));
        });

        await().until(() -> alice.state() != ConnectionState.ATTACHED);
        assertThatThrownBy(router::close).hasMessageContaining("LOG_NOT_WRITTEN");
    }

    @Test
    void aPortInUseIsAnException() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String routers = "routers = [{ id = n1, client = \"127.0.0.1:1\", raft = \"127.0.0.1:"
                    + taken.getLocalPort() + "\" }]";

            assertThatThrownBy(() -> TestRouter.start(routers)).hasMessageContaining("did not start");
        }
    }
}
