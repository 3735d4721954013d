package io.peerlink.integration.kubernetes;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Tools;
import io.peerlink.net.LocalPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** A real kube-apiserver with etcd and kube-controller-manager, on loopback. They create the pods, but run none. */
final class ApiServer implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final String token = UUID.randomUUID().toString();
    private HttpClient http;
    private int port;

    ApiServer(Path directory) {
        this.directory = directory;
    }

    /** Starts the programs, writes {@code kubeconfig} into the directory, and creates the namespace {@code apps}. */
    void start() throws IOException, GeneralSecurityException, InterruptedException {
        Tools.require("helm", "kubectl", "kube-apiserver", "kube-controller-manager", "etcd");
        String etcd = "http://127.0.0.1:" + LocalPorts.reserve();
        String peers = "http://127.0.0.1:" + LocalPorts.reserve();
        launch(
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        Files.writeString(directory.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        Path tls = ClusterCertificates.create(directory.resolve("api-tls"))
                .issue(List.of("127.0.0.1"), Duration.ofDays(1), false);
        port = LocalPorts.reserve();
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
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> kubectl("", "get", "--raw", "/readyz").status() == 0);
        launch(
                "kube-controller-manager",
                "--kubeconfig=kubeconfig",
                "--secure-port=0",
                "--leader-elect=false",
                "--controllers=statefulset,garbagecollector");
        http = HttpClient.newBuilder()
                .sslContext(trusting(tls.resolve("ca.pem")))
                .build();
        kubectl("", "create", "namespace", "apps").assertStatus(0);
        kubectl(
                        "",
                        "label",
                        "namespace",
                        "apps",
                        "pod-security.kubernetes.io/warn=restricted",
                        "pod-security.kubernetes.io/enforce=restricted")
                .assertStatus(0);
        kubectl("", "create", "serviceaccount", "default").assertStatus(0);
    }

    private static SSLContext trusting(Path authority) throws IOException, GeneralSecurityException {
        AdvancedTlsX509TrustManager trust =
                AdvancedTlsX509TrustManager.newBuilder().build();
        trust.updateTrustCredentials(authority.toFile());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {trust}, null);
        return context;
    }

    private void launch(String... command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                .start());
    }

    CommandResult kubectl(String input, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder kubectl = new ProcessBuilder("kubectl", "--kubeconfig=kubeconfig", "--cache-dir=cache");
        kubectl.command().addAll(List.of(arguments));
        return CommandResult.run(kubectl, directory, input.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads an object or a list in the namespace, such as {@code secrets/tls}. */
    JsonObject get(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = call("GET", path, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    Pod pod(String name) throws IOException, InterruptedException {
        return new Pod(get("pods/" + name));
    }

    List<Pod> pods() throws IOException, InterruptedException {
        return Pod.objects(get("pods"), "items").stream().map(Pod::new).toList();
    }

    /** Sends lenient JSON. The controller may have deleted or replaced the object meanwhile, which is not an error. */
    void change(String method, String path, String json) throws IOException, InterruptedException {
        HttpResponse<String> response =
                call(method, path, JsonParser.parseString(json).toString());
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201, 404, 409);
    }

    private HttpResponse<String> call(String method, String path, String body)
            throws IOException, InterruptedException {
        String group = path.matches("statefulsets|controllerrevisions") ? "apis/apps" : "api";
        return http.send(
                HttpRequest.newBuilder(URI.create(
                                "https://127.0.0.1:%d/%s/v1/namespaces/apps/%s".formatted(port, group, path)))
                        .timeout(PATIENCE)
                        .header("Authorization", "Bearer " + token)
                        .header(
                                "Content-Type",
                                method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** Waits until the controller has taken its first step for the latest change of each StatefulSet. */
    void awaitController() {
        await().atMost(PATIENCE).untilAsserted(() -> {
            for (JsonObject set : Pod.objects(get("statefulsets"), "items")) {
                assertThat(set.getAsJsonObject("status").get("observedGeneration"))
                        .isEqualTo(set.getAsJsonObject("metadata").get("generation"));
            }
        });
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
