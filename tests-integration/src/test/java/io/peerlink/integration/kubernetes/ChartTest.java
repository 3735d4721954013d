package io.peerlink.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.integration.support.Tools;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the Helm chart without a cluster. */
final class ChartTest {
    @TempDir
    private Path directory;

    @BeforeAll
    static void requireHelm() {
        Tools.require("helm");
    }

    @Test
    void passesTheLinter() throws Exception {
        Chart.helm(
                        directory,
                        Stream.concat(Stream.of("lint", "--strict", Chart.PATH), Chart.REQUIRED.stream())
                                .toList())
                .assertStatus(0);
    }

    @Test
    void aRouterAcceptsTheRenderedConfiguration() throws Exception {
        String yaml = Chart.run(
                        directory,
                        "template",
                        "--show-only",
                        "templates/statefulset.yaml",
                        "--set",
                        "replicas=5,listeners=2,preferListeners=true,backups.existingClaim=nfs,backups.keep=3,config=retention.history = 30d")
                .assertStatus(0)
                .output();
        Path file = Files.writeString(
                directory.resolve("router.conf"),
                yaml.substring(yaml.indexOf("peerlink {"), yaml.indexOf("\n    spec:")));

        ServerConfig config = ConfigLoader.load(Optional.of(file), Map.of("PEERLINK_ROUTER_ID", "chat-peerlink-4"));

        assertThat(config.routers()).hasSize(7);
        assertThat(config.voters()).hasSize(5);
        assertThat(config.preferListeners()).isTrue();
        assertThat(config.self().raft())
                .hasToString("chat-peerlink-4.chat-peerlink-routers.apps.svc.cluster.local:7411");
        assertThat(config.joinWhenEmpty()).isTrue();
        assertThat(config.backups().keep()).isEqualTo(3);
        assertThat(config.retention().history()).hasDays(30);
    }

    @Test
    void thePauseAndTheUserCanBeOverridden() throws Exception {
        String values = "enabled=true,preStopSeconds=20,podSecurityContext.runAsNonRoot=true";

        assertThat(Chart.run(directory, "template", "--set", values)
                        .assertStatus(0)
                        .output())
                .contains("[sleep, \"20\"]", "terminationGracePeriodSeconds: 80")
                .doesNotContain("10001");
    }

    @ParameterizedTest
    @CsvSource({
        "replicas=2,replicas",
        "listeners=7,must not exceed 9",
        "tls.secretName=,set tls.secretName",
        "persistance.size=1Gi,persistance",
        "podLabels.app\\.kubernetes\\.io/name=chat,podLabels must not set",
        "clusterId=Chat,clusterId"
    })
    void namesAnInvalidValue(String value, String error) throws Exception {
        assertThat(Chart.run(directory, "template", "--set", value)
                        .assertStatus(1)
                        .errors())
                .contains(error);
    }
}
