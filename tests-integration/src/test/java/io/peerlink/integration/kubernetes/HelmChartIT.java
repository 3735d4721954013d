package io.peerlink.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import io.peerlink.cli.local.OperatorEntry;
import io.peerlink.cli.tls.ClusterCertificates;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart on a real API server, and runs three routers from the objects that it stores. */
@Tag("parallel")
@Tag("long")
final class HelmChartIT {
    private static final List<String> PODS = List.of("chat-peerlink-0", "chat-peerlink-1", "chat-peerlink-2");

    @TempDir
    private Path directory;

    private Pods pods;

    @Test
    void theChartInstallsAndItsRoutersSurviveALostVolume() throws Exception {
        Tools.require("helm", "kubectl", "kube-apiserver", "etcd");
        try (ApiServer api = new ApiServer(directory)) {
            api.start();
            install(api);
            try (Pods started = new Pods(api, directory)) {
                pods = started;
                foundTheCluster();
                loseAVolume(PODS.get(1));
                restartAtANewAddress(PODS.get(1));
                pods.kill(PODS.get(2));
                assertThat(peerlink("--id", "alice", "listen", "--waiting")).contains("before the loss");
                try (Stream<Path> backups = Files.list(pods.volume("", "backups"))) {
                    assertThat(backups).anyMatch(backup -> Files.exists(backup.resolve("backup.json")));
                }
            }
        }
    }

    private void install(ApiServer api) throws Exception {
        api.kubectl("", "create", "namespace", "apps").assertStatus(0);
        api.kubectl("", "label", "namespace", "apps", "pod-security.kubernetes.io/warn=restricted")
                .assertStatus(0);
        Path tls = ClusterCertificates.create(directory.resolve("tls"))
                .issue(PODS.stream().map(pod -> pod + "." + Pods.DOMAIN).toList(), Duration.ofDays(90), false);
        api.kubectl("", "create", "secret", "generic", "tls", "--from-file=" + tls)
                .assertStatus(0);
        String entry = OperatorEntry.of(Identity.loadOrCreate(directory.resolve("peerlink/operators"), "ann"));
        api.kubectl("", "create", "secret", "generic", "operators", "--from-literal=operators.conf=" + entry)
                .assertStatus(0);
        String dashboard = "monitoring.dashboard=" + Distribution.checkout().resolve("ops/grafana/peerlink.json");
        for (String values : List.of(
                "replicas=3",
                "listeners=2",
                "listeners=2,preferListeners=true,listenerMemory=4Gi",
                "replicas=5,antiAffinity.mode=preferred,service.type=LoadBalancer,backups.existingClaim=nfs")) {
            String yaml = Chart.run(directory, "template", "--set", values, "--set-file", dashboard)
                    .assertStatus(0)
                    .output();
            api.kubectl(yaml, "apply", "--dry-run=server", "--validate=strict", "--warnings-as-errors", "-f", "-")
                    .assertStatus(0);
        }
        Chart.run(directory, "install").assertStatus(0);
        Chart.run(directory, "upgrade", "--set", "backups.existingClaim=nfs").assertStatus(0);
    }

    private void foundTheCluster() throws Exception {
        pods.start(PODS.get(0));
        pods.start(PODS.get(1));
        awaitProbe(PODS.get(0), "startupProbe");
        assertThat(pods.passes(PODS.get(0), "readinessProbe")).isFalse();
        pods.start(PODS.get(2));
        PODS.forEach(pod -> awaitProbe(pod, "readinessProbe"));
        String invite = JsonParser.parseString(peerlink("admin", "invite", "--operator", "ann", "-o", "json"))
                .getAsJsonObject()
                .get("code")
                .getAsString();
        peerlink("register", "alice", "--invite", invite);
        peerlink("--id", "alice", "send", "alice", "before the loss");
    }

    private void loseAVolume(String pod) throws Exception {
        pods.kill(pod);
        Files.move(pods.volume(pod, "data"), directory.resolve("lost"));
        pods.start(pod);
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(pods.log(pod)).contains("peerlink cluster replace " + pod));
        assertThat(pods.passes(pod, "livenessProbe")).isTrue();
        assertThat(pods.passes(pod, "readinessProbe")).isFalse();
        peerlink("cluster", "replace", pod, "--operator", "ann");
        awaitProbe(pod, "readinessProbe");
    }

    private void restartAtANewAddress(String pod) throws Exception {
        pods.kill(pod);
        pods.start(pod);
        awaitProbe(pod, "readinessProbe");
    }

    private void awaitProbe(String pod, String probe) {
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(pods.passes(pod, probe))
                        .as("%s of %s:%n%s", probe, pod, pods.log(pod))
                        .isTrue());
    }

    private String peerlink(String... arguments) throws Exception {
        ProcessBuilder command =
                ShellProcess.prepare(List.of(PODS.get(0) + "." + Pods.DOMAIN + ":7401"), directory, arguments);
        command.environment().put("PEERLINK_CA", directory.resolve("tls/ca.pem").toString());
        command.environment().put("PEERLINK_JAVA_OPTS", pods.dnsOption());
        return CommandResult.run(command, directory, new byte[0])
                .assertStatus(0)
                .output();
    }
}
