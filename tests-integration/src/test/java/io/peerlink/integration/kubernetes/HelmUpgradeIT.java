package io.peerlink.integration.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Upgrades releases under the real StatefulSet controller, and counts the pods that stay ready. */
@Tag("parallel")
@Tag("long")
final class HelmUpgradeIT {
    private static final String RELEASED = Distribution.checkout()
            .resolve("tests-integration/src/test/baseline/0.8.0/helm-chart.tgz")
            .toString();

    private static final String SET = "chat-peerlink";
    private static final String VOTERS = "peerlink";
    private static final String CHANGE = "--set=config=retention.history = 30d";
    private static final String MISSPELLED = "--set=config=retention.histroy = 30d";

    @TempDir
    private static Path directory;

    private static ApiServer api;
    private Pods pods;
    private Kubelet kubelet;

    @BeforeAll
    static void startControlPlane() throws Exception {
        api = new ApiServer(directory);
        api.start();
        Chart.createSecrets(api, directory);
    }

    @AfterAll
    static void stopControlPlane() {
        api.close();
    }

    @BeforeEach
    void startKubelet(@TempDir Path node) {
        pods = new Pods(api, node);
        kubelet = new Kubelet(api, pods);
    }

    @AfterEach
    void uninstall() throws Exception {
        kubelet.stop();
        Chart.helm(directory, List.of("uninstall", "chat")).assertStatus(0);
        await().until(() -> {
            api.change("DELETE", "pods", "{gracePeriodSeconds: 0}");
            return api.pods().isEmpty()
                    && Pod.objects(api.get("controllerrevisions"), "items").isEmpty();
        });
    }

    @Test
    void restartsOneVoterAndOneListenerAtATime() throws Exception {
        install(Chart.PATH, "--set=listeners=2");
        List<String> before = uids();

        upgrade().assertStatus(0);
        awaitRollout();
        assertThat(uids()).as("an upgrade without a change restarts nothing").isEqualTo(before);

        upgrade(CHANGE, "--set=podLabels.team=chat").assertStatus(0);
        awaitRollout();

        assertThat(uids()).hasSize(5).doesNotContainAnyElementsOf(before);
        assertThat(api.pod(SET + "-0").label("team")).isEqualTo("chat");
        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
        assertThat(kubelet.fewestReady("peerlink-listener")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {SET + "-0", SET + "-listener-0"})
    void refusesWhileARouterIsDown(String pod) throws Exception {
        install(Chart.PATH, "--set=listeners=2");
        kubelet.fail(pod);

        CommandResult refused = upgrade(CHANGE);

        assertThat(kubelet.fewestReady(VOTERS)).isGreaterThanOrEqualTo(2);
        assertThat(kubelet.fewestReady("peerlink-listener")).isPositive();
        assertThat(refused.assertStatus(1).errors()).contains(pod + " is not ready", "forceRevision=2");
        upgrade(CHANGE, "--set=forceRevision=2").assertStatus(0);
        assertThat(upgrade().assertStatus(1).errors()).contains("forceRevision=3");
    }

    @Test
    void aMisspelledSettingReachesNoPod() throws Exception {
        install(Chart.PATH);

        CommandResult refused = upgrade(MISSPELLED);
        delete(SET + "-0");

        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
        awaitRollout();
        assertThat(refused.assertStatus(1).errors()).contains(SET + "-config-check");
        assertThat(pods.log(SET + "-config-check")).contains("retention.histroy");
        upgrade(CHANGE).assertStatus(0);
        awaitRollout();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutTheHookAMisspelledSettingStopsOneRouter(boolean fromRelease) throws Exception {
        install(fromRelease ? RELEASED : Chart.PATH);

        upgrade(MISSPELLED, "--no-hooks").assertStatus(0);
        kubelet.restartContainer(SET + "-0");

        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
        assertThat(upgrade(CHANGE).assertStatus(1).errors()).contains(SET + "-1 still awaits the previous update");
        Chart.helm(directory, List.of("rollback", "chat")).assertStatus(0);
        api.awaitController();
        // With the feature gate MaxUnavailableStatefulSet, some controllers do not replace the failed pod.
        delete(SET + "-2");
        awaitRollout();
        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
    }

    /** Helm 3 applies changes on the client, and Helm 4 on the server. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theReleasedChartUpgradesInPlace(boolean serverSide) throws Exception {
        install(RELEASED, "--server-side=" + serverSide, "--set=listeners=2", "--set=backups.existingClaim=nfs");
        List<String> before = uids();
        JsonObject claims = api.get("persistentvolumeclaims");

        upgrade("--set=image.tag=next").assertStatus(0);
        awaitRollout();

        assertThat(uids()).hasSize(5).doesNotContainAnyElementsOf(before);
        assertThat(api.get("persistentvolumeclaims").get("items")).isEqualTo(claims.get("items"));
        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onDeleteStopsNoPod(boolean fromRelease) throws Exception {
        install(fromRelease ? RELEASED : Chart.PATH);
        List<String> before = uids();
        kubelet.fail(SET + "-0");

        upgrade(CHANGE, "--set=updateStrategy=OnDelete", "--server-side=false").assertStatus(0);

        assertThat(uids()).isEqualTo(before);
        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
    }

    @Test
    void scalingKeepsAMajority() throws Exception {
        install(Chart.PATH);
        upgrade("--set=replicas=5").assertStatus(0);
        awaitRollout();
        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(3);

        CommandResult refused = upgrade("--set=replicas=3");

        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(3);
        assertThat(refused.assertStatus(1).errors()).contains("peerlink cluster remove " + SET + "-4");
        kubelet.fail(SET + "-3");
        kubelet.fail(SET + "-4");
        upgrade("--set=replicas=3").assertStatus(0);
        awaitRollout();
        assertThat(kubelet.fewestReady(VOTERS)).isEqualTo(2);
    }

    @Test
    void aNewVolumeSizeRestartsNoPod() throws Exception {
        install(Chart.PATH);
        List<String> before = uids();

        api.kubectl("", "delete", "statefulset", SET, "--cascade=orphan").assertStatus(0);
        upgrade("--set=persistence.size=50Gi").assertStatus(0);
        awaitRollout();

        assertThat(uids()).isEqualTo(before);
    }

    private void install(String chart, String... options) throws Exception {
        Chart.run(chart, directory, "install", options).assertStatus(0);
        awaitRollout();
        kubelet.resetCounts();
    }

    /** Returns once the controller has acted on the result. */
    private static CommandResult upgrade(String... options) throws Exception {
        CommandResult result = Chart.upgrade(directory, options);
        api.awaitController();
        return result;
    }

    private static void delete(String pod) throws Exception {
        api.kubectl("", "delete", "pod", pod, "--ignore-not-found").assertStatus(0);
    }

    private static void awaitRollout() {
        api.awaitController();
        await().untilAsserted(() -> {
            for (JsonObject set : Pod.objects(api.get("statefulsets"), "items")) {
                for (String count : List.of("replicas", "updatedReplicas", "availableReplicas")) {
                    assertThat(set.getAsJsonObject("status").get(count))
                            .as(count)
                            .isEqualTo(set.getAsJsonObject("spec").get("replicas"));
                }
            }
            assertThat(routers()).allMatch(Pod::isReady);
        });
    }

    private static List<Pod> routers() throws Exception {
        return api.pods().stream()
                .filter(pod -> !pod.name().endsWith("-config-check"))
                .toList();
    }

    private static List<String> uids() throws Exception {
        return routers().stream().map(Pod::uid).toList();
    }
}
