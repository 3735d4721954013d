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
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void theUpgradeHookTriesAVoterAndAListener() throws Exception {
        String values = "listeners=2,memory=2Gi,listenerMemory=4Gi,listenerResources.limits.memory=6Gi";
        String[] pods = Chart.run(
                        directory, "template", "--is-upgrade", "-s", "templates/config-check.yaml", "--set", values)
                .assertStatus(0)
                .output()
                .split("kind: Pod\n", -1);

        assertThat(pods).hasSize(3);
        assertThat(pods[1])
                .contains("name: chat-peerlink-config-check", "value: \"chat-peerlink-2\"", "value: \"2Gi\"");
        assertThat(pods[2])
                .contains(
                        "name: chat-peerlink-listener-config-check",
                        "value: \"chat-peerlink-listener-1\"",
                        "value: \"4Gi\"",
                        "limits: {\"memory\":\"6Gi\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "memory=512Mi",
                "memory=2048m",
                "memory=3 GB,resources.limits.memory=3G",
                "memory=3g,resources.limits.memory=3.5Gi",
                "memory=3Gi,resources.limits.memory=4294967296",
                "memory=8Gi,resources.limits=null"
            })
    void acceptsMemoryWithinTheLimit(String values) throws Exception {
        assertThat(Chart.run(directory, "template", "--set", values)
                        .assertStatus(0)
                        .output())
                .contains("PEERLINK_MEMORY");
    }

    @ParameterizedTest
    @CsvSource({
        "memory=8Gi,voters is 8Gi and exceeds their limit of 2Gi",
        "'memory=3Gi,resources.limits.memory=3e9',exceeds their limit of 3e9",
        "'listeners=1,listenerMemory=2049Mi',listeners is 2049Mi and exceeds"
    })
    void warnsOfMemoryAboveTheLimit(String values, String warning) throws Exception {
        assertThat(notes(values)).contains(warning);
    }

    @ParameterizedTest
    @CsvSource({"memory=2Gi", "listenerMemory=1.5Gi", "'memory=8Gi,resources=null'"})
    void acceptsMemoryThatFitsOrIsUnused(String values) throws Exception {
        assertThat(notes(values)).contains("NOTES:").doesNotContain("WARNING");
    }

    private String notes(String values) throws Exception {
        return Chart.run(directory, "install", "--dry-run=client", "--set", values)
                .assertStatus(0)
                .output();
    }

    @ParameterizedTest
    @CsvSource({
        "memory=511Mi,from 512Mi to 128Gi",
        "'listeners=1,listenerMemory=2.5Gi',listenerMemory must be a whole number",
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
