package io.peerlink.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.ShellProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart on a real API server, and runs three routers from the objects that it stores. */
@Tag("parallel")
@Tag("long")
@RouterProcesses(3)
final class HelmChartIT {
    private static final List<String> PODS = List.of("chat-peerlink-0", "chat-peerlink-1", "chat-peerlink-2");

    @TempDir
    private Path directory;

    private Pods pods;

    @Test
    void theChartInstallsAndItsRoutersSurviveLostVolumes() throws Exception {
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
                restoreOntoNewVolumes(api);
                assertThat(peerlink("--id", "alice", "listen", "--waiting")).contains("in the backup");
            }
        }
    }

    /** Follows the manual, and changes to Secrets as cert-manager writes them. */
    private void restoreOntoNewVolumes(ApiServer api) throws Exception {
        try (Stream<Path> backups = Files.list(pods.volume("", "backups"))) {
            assertThat(backups).anyMatch(backup -> Files.exists(backup.resolve("backup.json")));
        }
        peerlink("--id", "alice", "send", "alice", "in the backup");
        peerlink("cluster", "backup", pods.volume("", "backups").resolve("last").toString(), "--operator", "ann");
        pods.close();
        replacePods(api, "state=maintenance,tls.secretName=router,tls.raftSecretName=raft");
        String restore =
                "/opt/peerlink/bin/peerlink-server restore /var/backups/peerlink/last -c /etc/peerlink/config/router.conf --hold";
        for (Pod pod : api.pods()) {
            assertThat(pod.command()).startsWith("sleep");
            assertThat(pod.container().keySet()).doesNotContain("startupProbe", "livenessProbe");
            Files.move(directory.resolve(pod.name()), directory.resolve(pod.name() + ".lost"));
            assertThat(pods.exec(pod, List.of(restore.split(" ", -1))))
                    .as(pods.log(pod.name()))
                    .isZero();
        }
        replacePods(api, "state=running");
        for (String pod : PODS) {
            pods.start(pod);
        }
        PODS.forEach(pod -> awaitProbe(pod, "readinessProbe"));
    }

    private void replacePods(ApiServer api, String values) throws Exception {
        Chart.upgrade(directory, "--no-hooks", "--set", values).assertStatus(0);
        api.awaitController();
        api.change("DELETE", "pods", "{}");
        await().until(() -> api.pods().size() == PODS.size());
    }

    private void install(ApiServer api) throws Exception {
        Chart.createSecrets(api, directory);
        String dashboard = "monitoring.dashboard=" + Distribution.checkout().resolve("ops/grafana/peerlink.json");
        for (String values : List.of(
                "replicas=3",
                "state=maintenance,updateStrategy=OnDelete,tls.raftSecretName=raft",
                "listeners=2",
                "listeners=2,preferListeners=true,listenerMemory=4Gi,listenerResources.limits.memory=6Gi",
                "replicas=5,antiAffinity.mode=preferred,service.type=LoadBalancer,backups.existingClaim=nfs")) {
            String yaml = Chart.run(directory, "template", "--is-upgrade", "--set", values, "--set-file", dashboard)
                    .assertStatus(0)
                    .output();
            api.kubectl(yaml, "apply", "--dry-run=server", "--validate=strict", "--warnings-as-errors", "-f", "-")
                    .assertStatus(0);
        }
        Chart.run(directory, "install", "--set=state=stopped").assertStatus(0);
        api.awaitController();
        assertThat(api.pods()).isEmpty();
        replacePods(api, "state=running,backups.existingClaim=nfs");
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
        await().untilAsserted(() -> assertThat(pods.log(pod)).contains("peerlink cluster replace " + pod));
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
        await().untilAsserted(() -> assertThat(pods.passes(pod, probe))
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
