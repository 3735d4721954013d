package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.admin.RouterInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/** Asserts that the routers of a cluster have not diverged. */
record Replicas(LocalCluster cluster) {
    /** What any release logs when the routers' own comparison finds a difference. */
    private static final Pattern DIVERGENCE = Pattern.compile(
            "differs from the majority|not that of any majority|does not match any majority|no majority is known");

    /** Compares all routers' digests of one entry. The cluster must be idle. */
    void assertEqualDigests() {
        List<RouterInfo.StateDigest> digests = await("digests of the same entry")
                .atMost(LONG_PATIENCE)
                .until(this::digestsBetweenTicks, found -> agree(found, RouterInfo.StateDigest::index));
        assertThat(digests).as("the routers' digests").containsOnly(digests.get(0));
    }

    /** Also finds a difference that a later checkpoint from the leader has overwritten. */
    void assertNoDivergenceLogged() throws IOException {
        List<String> reports = new ArrayList<>();
        for (LocalRouter router : cluster.routers()) {
            Files.readAllLines(router.log()).stream()
                    .filter(DIVERGENCE.asPredicate())
                    .forEach(line -> reports.add(router.id() + ": " + line));
        }
        assertThat(reports).isEmpty();
    }

    /** An idle follower applies each tick one heartbeat after the leader. A digest takes seconds, so this waits for the followers first. */
    private List<RouterInfo.StateDigest> digestsBetweenTicks() {
        await("equal applied indexes")
                .until(this::statuses, found -> agree(found, info -> info.log().applied()));
        return ClusterInternals.digests(cluster).stream()
                .flatMap(info -> info.digest().stream())
                .toList();
    }

    private List<RouterInfo> statuses() {
        return cluster.routers().stream()
                .flatMap(router -> cluster.info(router).stream())
                .toList();
    }

    private <T> boolean agree(List<T> answers, ToLongFunction<T> index) {
        long different = answers.stream().mapToLong(index).distinct().count();
        return answers.size() == cluster.routers().size() && different == 1;
    }
}
