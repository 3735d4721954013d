package io.peerlink.integration.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.CommandResult;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.statemachine.snapshot.CheckpointFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk is lost on the day of an import. */
@Tag("parallel")
@Tag("extended")
final class ImportBackupIT {
    @TempDir
    private Path directory;

    @Test
    void theNewestBackupHasTheImport() throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        Path file = Files.writeString(
                directory.resolve("history.jsonl"),
                (ImportSite.message("team", "ann", 1, "'text':'moved in'") + "\n" + ImportSite.member("team", "ann"))
                        .replace('\'', '"'));
        String settings = ImportSite.SHOP.config() + "\nbackups { interval = 365d, dir = \"" + backups + "\" }";
        try (LocalCluster cluster =
                Clusters.inThisJvm(LocalCluster.prepare(Distribution.home(), directory.resolve("cluster"), 1, settings)
                        .withWeb())) {
            LocalRouter router = Clusters.start(cluster);
            String token = WebClient.of(router).register("api").token();
            WebClient.of(router).put("/v1/peers/api/grant", "{'issuer':'shop'}").expect(204);
            await("the scheduled backup").until(() -> !finished(backups).isEmpty());

            CommandResult imported = run(cluster, token, "import", "--issuer", "shop", file.toString())
                    .assertStatus(0);

            Path newest = finished(backups).getLast();
            assertThat(imported.errors()).contains("backup: " + newest.getFileName(), "keep a message for good");
            assertThat(run(cluster, "", "doctor").output())
                    .containsPattern("ok.*backups.*the newest is 0 h")
                    .containsPattern("warn.*on the disk of data-dir");

            router.stop();
            CheckpointFiles.delete(router.data());
            assertThat(run(
                                    cluster,
                                    "",
                                    "cluster",
                                    "restore",
                                    newest.toString(),
                                    "-c",
                                    router.config().toString())
                            .assertStatus(0)
                            .output())
                    .contains("is undone", "suspended");
            Clusters.start(cluster);
            assertThat(WebClient.of(router)
                            .as(ImportSite.SHOP.valid("ann"))
                            .get("/v1/conversations/team/messages")
                            .column("messages", "text"))
                    .containsExactly("moved in");

            CheckpointFiles.delete(backups);
            assertThat(run(cluster, token, "import", "--issuer", "shop", file.toString())
                            .assertStatus(1)
                            .errors())
                    .contains("the import is complete, but has no backup");
        }
    }

    private CommandResult run(LocalCluster cluster, String token, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder command = ShellProcess.prepare(cluster.servers(), directory, arguments);
        if (!token.isEmpty()) {
            command.environment().put("PEERLINK_TOKEN", token);
        }
        return CommandResult.run(command, directory, new byte[0]);
    }

    private static List<Path> finished(Path backups) throws IOException {
        try (Stream<Path> entries = Files.list(backups)) {
            return entries.filter(entry -> entry.toString().endsWith("Z"))
                    .sorted()
                    .toList();
        }
    }
}
