package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.MessageId;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.DeliveryLedger;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import io.peerlink.server.backup.Restore;
import io.peerlink.server.cluster.RouterClient;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.raft.AppliedState;
import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.RouterStatus.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A trial restore keeps the production's cluster id, and its configuration has the addresses of one production router. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class TrialRestoreIT {
    @RegisterExtension
    static final TestCluster PRODUCTION = TestCluster.ofThree();

    @Test
    void theRouterAtTheReusedAddressStaysWithItsOwnHistory(@TempDir Path scratch) throws IOException {
        // Only a process has the lines of gRPC's threads in its log.
        LocalRouter shared = PRODUCTION.leader();
        ClusterAdmin admin = new ClusterAdmin(PRODUCTION.servers(), PATIENCE);
        admin.transferLeadership(Optional.empty());
        LocalRouter leader = PRODUCTION.leaderOtherThan(shared);
        Path backup = scratch.resolve("backup");
        admin.backup(backup);
        try (LocalCluster trial = Clusters.inThisJvm(LocalCluster.prepare(Distribution.home(), scratch, 3, ""))) {
            LocalRouter namesake = trial.router(shared.id());
            trial.forget(namesake);
            for (LocalRouter router : trial.routers()) {
                Files.writeString(
                        router.config(),
                        Files.readString(router.config())
                                .replace(namesake.raftAddress(), shared.raftAddress())
                                .replace(namesake.clientAddress(), shared.clientAddress()));
                Restore.run(ConfigLoader.load(Optional.of(router.config()), Map.of()), backup, false, false);
            }
            long term = PRODUCTION.info(shared).term();
            trial.routers().forEach(LocalRouter::start);
            LocalRouter trialLeader = trial.awaitLeader(PATIENCE);
            assertThat(trial.info(trialLeader).orElseThrow().term()).isGreaterThan(term);

            DeliveryLedger ledger = new DeliveryLedger();
            try (TestPeer alice = new TestPeer("alice", List.of(shared.clientAddress()), ledger);
                    TestPeer bob = PRODUCTION.peer("bob", ledger)) {
                await().during(Duration.ofSeconds(2))
                        .failFast(() -> assertThat(PRODUCTION.info(shared).term())
                                .as("the production's term")
                                .isEqualTo(term))
                        .until(() -> Files.readString(shared.log())
                                .contains("refusing calls from " + trialLeader.id() + ", which holds another history"));
                List<MessageId> sent =
                        Stream.generate(() -> alice.sent("bob")).limit(10).toList();
                await().untilAsserted(() -> assertThat(bob.messages()).isEqualTo(sent));
            }
            Member member = new Member(shared.id(), shared.clientAddress(), shared.raftAddress());
            long index = PRODUCTION.info(shared).log().applied();
            assertThat(stateHash(leader, member, index)).isPresent();
            assertThat(stateHash(trialLeader, member, index)).isEmpty();
            PRODUCTION.awaitEqualDigests();
            assertThat(trial.routers()).allMatch(LocalRouter::isRunning);
        }
    }

    /** Asks for a member's state hash with the caller's identity. A hash of another history could halt the caller as diverged. */
    private static Optional<ByteString> stateHash(LocalRouter caller, Member member, long index) {
        String clusterId = DataDirectory.ownerOf(caller.data()).orElseThrow().clusterId();
        HistoryCheck history = new HistoryCheck(
                DataDirectory.open(caller.data(), clusterId, caller.id(), false), () -> AppliedState.NONE);
        return new RouterClient(Optional.empty())
                .stateHash(clusterId, history, member, index)
                .join();
    }
}
