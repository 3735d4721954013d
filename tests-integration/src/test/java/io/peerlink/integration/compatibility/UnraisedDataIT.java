package io.peerlink.integration.compatibility;

import static io.peerlink.integration.compatibility.UnraisedFixture.GROUPS;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.client.Conversation;
import io.peerlink.client.GroupInfo;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Distribution;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's routers open the files that a release wrote in {@link UnraisedFixture}, and complete their migrations. */
@Tag("parallel")
@Tag("extended")
final class UnraisedDataIT {
    @TempDir
    private Path directory;

    static List<Path> directories() throws IOException {
        return Baseline.all(Baseline.UNRAISED_DATA);
    }

    static List<Path> backups() throws IOException {
        return Baseline.all(Baseline.MIGRATING_BACKUP);
    }

    private LocalCluster cluster(int size) {
        return Clusters.inThisJvm(UnraisedFixture.cluster(Distribution.home(), directory, size, ""));
    }

    @ParameterizedTest
    @MethodSource("directories")
    void dataDirectoriesInTheFirstLogFormatOpenWhole(Path archive) throws IOException {
        Archive.unpack(archive, directory);
        try (LocalCluster cluster = cluster(3)) {
            Clusters.start(cluster);
            assertWhole(cluster);
        }
    }

    @ParameterizedTest
    @MethodSource("backups")
    void aBackupFromTheMiddleOfAMigrationRestoresWhole(Path archive) throws Exception {
        Archive.unpack(archive, directory);
        try (LocalCluster cluster = cluster(1)) {
            StoredDataIT.restore(cluster);
            Clusters.start(cluster);
            assertWhole(cluster);
        }
    }

    private static void assertWhole(LocalCluster cluster) {
        try (PeerLinkClient bob = UnraisedFixture.connect(cluster, "bob")) {
            await("every conversation is listed")
                    .untilAsserted(() -> assertThat(UnraisedFixture.all(bob.chat()::conversations))
                            .filteredOn(conversation -> conversation.unread() == 1)
                            .extracting(Conversation::name)
                            .containsAll(GROUPS)
                            .contains("alice"));
            assertThat(first(bob, "alice~bob").text()).isEqualTo("after the checkpoint");
            GROUPS.forEach(group -> assertThat(first(bob, group).text()).isEqualTo("to " + group));

            // An erasure finds the groups that a peer has left in an index, which a migration fills.
            new ClusterAdmin(cluster.servers(), PATIENCE).erasePeer("carol", false);
            await().until(() -> GROUPS.reversed().stream()
                    .allMatch(group -> first(bob, group).body().length == 0));

            assertThat(UnraisedFixture.all(bob.groupSettings()::listPublic))
                    .extracting(GroupInfo::name)
                    .containsExactlyInAnyOrderElementsOf(GROUPS);
        }
    }

    private static HistoryMessage first(PeerLinkClient reader, String conversation) {
        return reader.history(conversation, 0, 1).join().messages().getFirst();
    }
}
