package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.Scrape;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.testkit.TestRouter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a backup that a router took by itself. */
@Tag("parallel")
@Tag("extended")
final class ScheduledBackupIT {
    @TempDir
    private Path directory;

    @Test
    void aScheduledBackupRestoresWhatWasAcknowledgedBeforeIt() throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        Identity alice = Identity.generate("alice");
        try (TestRouter router = TestRouter.start("backups { dir = \"" + backups + "\", interval = 1s, keep = 100 }");
                PeerLinkClient client =
                        router.builder("alice").identity(alice).build().connect()) {
            client.send(OutgoingMessage.text("alice", "in the backup"));
            // One backup may already be in progress.
            int needed = complete(backups).size() + 2;
            await().until(() -> complete(backups).size() >= needed);
        }
        List<Path> lost = complete(backups);
        Path newest = Collections.max(lost);

        try (LocalCluster restored = Clusters.inThisJvm(LocalCluster.prepare(
                Distribution.home(),
                directory.resolve("restored"),
                1,
                "backups.keep = 1, backups.dir = \"" + backups + "\""))) {
            LocalRouter router = restored.routers().get(0);
            CommandResult.run(
                            ShellProcess.prepare(
                                    restored.servers(),
                                    directory,
                                    "cluster",
                                    "restore",
                                    newest.toString(),
                                    "-c",
                                    router.config().toString(),
                                    "--other-cluster"),
                            directory,
                            new byte[0])
                    .assertStatus(0);
            Clusters.start(restored);

            CompletableFuture<String> received = new CompletableFuture<>();
            try (PeerLinkClient client = PeerLinkClient.builder()
                    .servers(restored.servers())
                    .identity(alice)
                    .build()
                    .connect()) {
                client.subscribe(message -> received.complete(message.text()));
                assertThat(received).succeedsWithin(PATIENCE).isEqualTo("in the backup");
            }
            await().untilAsserted(() -> assertThat(Scrape.of(router).value("peerlink_backup_age_seconds"))
                    .isBetween(0.0, 600.0));
            assertThat(Scrape.of(router).value("peerlink_backup_foreign")).isEqualTo(lost.size());
            assertThat(router.log()).content().contains("another history", newest.toString());
            assertThat(complete(backups)).containsAll(lost).hasSize(lost.size() + 1);
        }
    }

    private static List<Path> complete(Path backups) throws IOException {
        try (Stream<Path> entries = Files.list(backups)) {
            return entries.filter(entry -> entry.toString().endsWith("Z")).toList();
        }
    }
}
