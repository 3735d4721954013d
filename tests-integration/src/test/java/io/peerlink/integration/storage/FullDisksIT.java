package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.MessageId;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.torture.environment.Command;
import io.peerlink.server.raft.storage.StoredData;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The disks of all routers fill up. The cluster must start again with its history once there is space. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(3)
final class FullDisksIT {
    private static final int LOG_NOT_WRITTEN = 72;
    private static final int DAMAGED = 74;

    @TempDir
    private Path scratch;

    private final List<Path> volumes = new ArrayList<>();
    private LocalCluster cluster;

    @BeforeEach
    void prepare() {
        cluster = LocalCluster.prepare(
                Distribution.home(),
                scratch,
                3,
                "disk-free-min = 1 MiB, raft { election-timeout-min = 1s, election-timeout-max = 2s }");
    }

    @AfterEach
    void release() {
        cluster.close();
        volumes.forEach(volume -> Command.run("umount", "-l", volume.toString()));
    }

    @Test
    void routersThatStopOnFullDisksStartOnceThereIsSpace() throws Throwable {
        Optional<String> obstacle = Command.obstacle("mount", "umount");
        Tools.require(obstacle.isEmpty(), "volumes cannot be mounted: " + obstacle);
        for (LocalRouter router : cluster.routers()) {
            Command.run(
                    "mount",
                    "-t",
                    "tmpfs",
                    "-o",
                    "size=48m",
                    "tmpfs",
                    Files.createDirectories(router.data()).toString());
            volumes.add(router.data());
        }
        assertHistorySurvives(() -> {
            LocalRouter leader = cluster.awaitLeader(PATIENCE);
            for (Path volume : volumes) {
                // A router that cannot create this file would halt before the vote.
                Files.write(volume.resolve("disk.probe"), new byte[4096]);
                fill(volume);
            }
            // The leader transfers its leadership, which makes a follower vote.
            leader.stop();
            cluster.stop();
            // A supervisor restarts a router before there is space.
            CheckpointFiles.delete(leader.data().resolve("live"));
            fill(leader.data());
            assertThat(run(leader).assertStatus(1).errors()).contains("No space left on device");
            for (LocalRouter router : cluster.routers()) {
                assertThat(vote(router)).content().contains("term=");
                Files.delete(router.data().resolve("ballast"));
            }
            assertThat(cluster.routers()).anySatisfy(router -> {
                assertThat(router.exitStatus()).isEqualTo(LOG_NOT_WRITTEN);
                assertThat(router.log()).content().contains("the vote cannot be written");
            });
        });
    }

    /** Follows the manual's steps for the state in which a full disk left the routers of version 0.6.0. */
    @Test
    void emptyVoteFilesAreRepaired() throws Throwable {
        assertHistorySurvives(() -> {
            long term = term();
            cluster.close();
            long highest = 0;
            for (LocalRouter router : cluster.routers()) {
                Files.write(vote(router), new byte[0]);
                String findings = run(router, "doctor").assertStatus(1).output();
                Matcher stored =
                        Pattern.compile("the highest stored term is (\\d+)").matcher(findings);
                assertThat(stored.find()).as(findings).isTrue();
                highest = Math.max(highest, Long.parseLong(stored.group(1)));
            }
            assertThat(highest).isEqualTo(term);
            assertThat(run(cluster.router("n1")).assertStatus(DAMAGED).errors()).contains("repair-vote");
            assertThat(run(cluster.router("n1"), "repair-vote", "--term", "0")
                            .assertStatus(2)
                            .errors())
                    .contains("is not the highest term");
            for (LocalRouter router : cluster.routers()) {
                run(router, "repair-vote", "--term", String.valueOf(highest)).assertStatus(0);
            }
        });
    }

    /** A session resumes after the outage, and a message from before it is delivered. */
    private void assertHistorySurvives(Executable outage) throws Throwable {
        Clusters.start(cluster);
        DeliveryLedger ledger = new DeliveryLedger();
        try (TestPeer alice = new TestPeer("alice", cluster.servers(), ledger);
                TestPeer bob = new TestPeer("bob", cluster.servers(), ledger)) {
            bob.leave();
            MessageId before = alice.sent("bob");
            outage.execute();
            Clusters.start(cluster);
            MessageId after = alice.sent("bob");
            bob.reconnect();
            await().untilAsserted(() -> assertThat(bob.messages()).containsExactly(before, after));
        }
    }

    private static void fill(Path volume) {
        assertThatIOException().isThrownBy(() -> Files.write(volume.resolve("ballast"), new byte[48 << 20]));
    }

    private long term() {
        return cluster.info(cluster.awaitLeader(PATIENCE)).orElseThrow().term();
    }

    private static Path vote(LocalRouter router) {
        return StoredData.in(router.data()).log().directory().resolve("raft-meta");
    }

    private CommandResult run(LocalRouter router, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, Distribution.home().resolve("bin/peerlink-server").toString());
        command.addAll(List.of("-c", router.config().toString()));
        return CommandResult.run(new ProcessBuilder(command), scratch, new byte[0]);
    }
}
