package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.ClusterInternals;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.integration.storage.CheckpointIT;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Upgrades three routers from a release to this build, one at a time, while the release's clients send and receive.
 *
 * <p>It needs the release's distribution, so it runs only on request; {@code tests-integration/DESIGN.md} has the command.
 */
@RouterProcesses(4)
final class RollingUpgrade {
    /** Small limits, so that a router which was down needs a checkpoint from a leader of the other version. */
    private static final String CONFIG = """
            raft { election-timeout-min = 1s, election-timeout-max = 2s }
            raft { checkpoint-entries = 300, keep-entries = 0 }
            """;

    private final Release release = Release.given();
    private final Path directory = Distribution.scratch().resolve("RollingUpgrade");
    private final Path installed = directory.resolve("installed");
    private final ClusterClient status = new ClusterClient(Duration.ofSeconds(10));
    private final LocalCluster cluster;
    private final int releasedFormat;
    /** The client processes, by their log files. */
    private final Map<Path, Process> loads = new LinkedHashMap<>();

    RollingUpgrade() throws IOException {
        Files.deleteIfExists(installed);
        CheckpointFiles.recreate(directory);
        install(release.home());
        cluster = LocalCluster.prepare(installed, directory.resolve("cluster"), 3, CONFIG);
        cluster.withWeb();
        cluster.start();
        String leader = cluster.awaitLeader(LONG_PATIENCE).clientAddress();
        releasedFormat = status.logFormats(leader).supported();
        await().atMost(LONG_PATIENCE).until(() -> status.logFormats(leader).inForce() == releasedFormat);
        startLoad("java", release.java(UpgradeLoad.class, cluster.servers()));
        startLoad("javascript", release.node("compatibility/upgrade-load.js", cluster.webUrls()));
        await().atMost(LONG_PATIENCE)
                .until(() ->
                        Files.readString(directory.resolve("javascript.log")).contains("started"));
    }

    @AfterEach
    void stop() {
        loads.values().forEach(Process::destroyForcibly);
        cluster.close();
    }

    @Test
    void losesNothingAndHaltsNoRouter() throws Exception {
        LocalRouter first = cluster.routers().get(0);
        LocalRouter second = cluster.routers().get(1);
        LocalRouter last = cluster.routers().get(2);
        lead(last);
        restart(first, Distribution.home());
        lead(first);

        // An upgraded router leads two old ones, and can still be downgraded afterwards.
        restart(second, release.home());
        lead(last);
        restart(first, release.home());
        restart(first, Distribution.home());
        lead(first);
        restart(second, Distribution.home());
        assertThat(status.logFormats(first.clientAddress()).inForce()).isEqualTo(releasedFormat);

        restart(last, Distribution.home());
        for (LocalRouter router : cluster.routers()) {
            await().atMost(LONG_PATIENCE)
                    .until(() -> status.logFormats(router.clientAddress()).inForce() == Formats.NEWEST);
        }
        lead(last);
        if (releasedFormat < Formats.NEWEST) {
            refusesToAddAnOldRouter();
        }

        for (Map.Entry<Path, Process> load : loads.entrySet()) {
            finishLoad(load.getKey(), load.getValue());
        }
        Replicas replicas = new Replicas(cluster);
        replicas.assertEqualDigests();
        replicas.assertNoDivergenceLogged();
    }

    private void refusesToAddAnOldRouter() throws IOException {
        install(release.home());
        LocalRouter old = ClusterInternals.prepareRouter(cluster, "n4", RouterPlacement.LOOPBACK);
        old.join();
        await().atMost(LONG_PATIENCE).until(() -> cluster.info(old).isPresent());
        assertThatThrownBy(() ->
                        admin().add(new RouterInfo.RouterAddress(old.id(), old.clientAddress(), old.raftAddress())))
                .hasMessageContaining("n4 supports log format " + releasedFormat);
        old.kill();
        cluster.forget(old);
    }

    private void restart(LocalRouter router, Path version) throws IOException {
        router.stop();
        LocalRouter leader = cluster.awaitLeader(LONG_PATIENCE);
        long stoppedAt = log(leader).committed();
        await("the leader purges the entries that " + router.id() + " lacks")
                .atMost(LONG_PATIENCE)
                .until(() -> CheckpointIT.firstLogIndex(leader) > stoppedAt);
        install(version);
        router.start();
        awaitProgressOnAll();
    }

    private void lead(LocalRouter router) {
        await().atMost(LONG_PATIENCE)
                .ignoreExceptions()
                .until(() ->
                        admin().transferLeadership(Optional.of(router.id())).equals(router.id()));
        awaitProgressOnAll();
    }

    private void awaitProgressOnAll() {
        long target = log(cluster.awaitLeader(LONG_PATIENCE)).committed() + 500;
        for (LocalRouter router : cluster.routers()) {
            await(router.id() + " applies new entries")
                    .atMost(LONG_PATIENCE)
                    .failFast(
                            router.id() + " or a client halted",
                            () -> !router.isRunning()
                                    || !loads.values().stream().allMatch(Process::isAlive))
                    .until(() -> cluster.info(router)
                            .filter(info -> info.log().applied() >= target)
                            .isPresent());
        }
    }

    private RouterInfo.LogState log(LocalRouter router) {
        return status.router(router.clientAddress()).log();
    }

    private ClusterAdmin admin() {
        return new ClusterAdmin(cluster.servers(), Duration.ofSeconds(30));
    }

    /** Routers that start from now on run this distribution. */
    private void install(Path distribution) throws IOException {
        Files.deleteIfExists(installed);
        Files.createSymbolicLink(installed, distribution);
    }

    private void startLoad(String name, ProcessBuilder command) throws IOException {
        Path log = directory.resolve(name + ".log");
        loads.put(
                log,
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start());
    }

    private static void finishLoad(Path log, Process load) throws IOException, InterruptedException {
        load.getOutputStream().write('\n');
        load.getOutputStream().flush();
        assertThat(load.waitFor(LONG_PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        List<String> report = Files.readAllLines(log);
        System.out.println(report.get(report.size() - 1));
        assertThat(load.exitValue()).as("%s", report).isZero();
    }
}
