package io.peerlink.integration.kubernetes;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A real kube-apiserver with its etcd, on loopback. It validates and stores objects, but runs no pods. */
final class ApiServer implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();

    ApiServer(Path directory) {
        this.directory = directory;
    }

    /** Starts both programs, writes {@code kubeconfig} into the directory, and waits until the server is ready. */
    void start() throws IOException, GeneralSecurityException {
        String etcd = "http://127.0.0.1:" + freePort();
        String peers = "http://127.0.0.1:" + freePort();
        launch(
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        Path tls = ClusterCertificates.create(directory.resolve("api-tls"))
                .issue(List.of("127.0.0.1"), Duration.ofDays(1), false);
        int port = freePort();
        launch(
                "kube-apiserver",
                "--etcd-servers=" + etcd,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none",
                "--token-auth-file=tokens.csv",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--tls-cert-file=" + tls.resolve("router.pem"),
                "--tls-private-key-file=" + tls.resolve("router.key"),
                "--service-account-issuer=https://kubernetes.invalid",
                "--service-account-key-file=" + tls.resolve("raft.pem"),
                "--service-account-signing-key-file=" + tls.resolve("raft.key"));
        Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: admin, namespace: apps}}]
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: "%s"}}]
                users: [{name: admin, user: {token: "%s"}}]
                """.formatted(port, tls.resolve("ca.pem"), token));
        await("kube-apiserver is ready")
                .atMost(TestCluster.PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> kubectl("", "get", "--raw", "/readyz").status() == 0);
    }

    private void launch(String... command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                .start());
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    CommandResult kubectl(String input, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder kubectl = new ProcessBuilder("kubectl", "--kubeconfig=kubeconfig", "--cache-dir=cache");
        kubectl.command().addAll(List.of(arguments));
        return CommandResult.run(kubectl, directory, input.getBytes(StandardCharsets.UTF_8));
    }

    JsonObject get(String object) throws IOException, InterruptedException {
        return JsonParser.parseString(
                        kubectl("", "get", object, "-o", "json").assertStatus(0).output())
                .getAsJsonObject();
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
