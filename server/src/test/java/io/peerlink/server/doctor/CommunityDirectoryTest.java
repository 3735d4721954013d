package io.peerlink.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the doctor, and so a starting router, makes of a community's directory. */
final class CommunityDirectoryTest {
    @TempDir
    private Path home;

    private Path chat;

    @BeforeEach
    void createTheDirectory() throws IOException {
        chat = Files.createDirectory(home.toRealPath().resolve("chat"));
        Files.createDirectory(chat.resolve("backups"));
        Files.createFile(chat.resolve("operators.conf"));
        configure("\"" + chat + "\"");
    }

    private void configure(String directory) throws IOException {
        Files.writeString(chat.resolve("router.conf"), """
                peerlink {
                  cluster-id = community
                  data-dir = DIR/data
                  routers = [{ id = n1, client = "127.0.0.1:1", raft = "127.0.0.1:11" }]
                  access { operators-file = DIR/operators.conf, issuers = [{ name = community, sign-in {} }] }
                  backups.dir = DIR/backups
                }
                """.replace("DIR", directory));
    }

    private ServerConfig config() {
        return ConfigLoader.load(Optional.of(chat.resolve("router.conf")), Map.of());
    }

    private List<String> findings(String what) {
        return Doctor.examine(config()).stream()
                .filter(finding -> finding.what().startsWith(what))
                .map(Finding::line)
                .toList();
    }

    private Path backUp(Duration age) throws IOException {
        String time = Instant.now()
                .minus(age)
                .truncatedTo(ChronoUnit.SECONDS)
                .toString()
                .replaceAll("[-:]", "");
        Path backup = Files.createDirectory(chat.resolve("backups/community-" + time));
        Files.createFile(backup.resolve("backup.json"));
        return backup;
    }

    @Test
    void pathsCanFollowTheFile() throws IOException {
        configure("${config-dir}");
        chat = Files.move(chat, chat.resolveSibling("a $b"));

        assertThat(config().dataDir()).isEqualTo(chat.resolve("data"));
        assertThat(findings("identity")).singleElement().asString().startsWith("ok");
    }

    @Test
    void absolutePathsStartNoEmptyCommunityAfterAMove() throws IOException {
        assertThat(findings("identity")).singleElement().asString().startsWith("ok");
        chat = Files.move(chat, chat.resolveSibling("community"));

        assertThat(findings("identity"))
                .singleElement()
                .asString()
                .startsWith("fail")
                .contains("chat/data has no data", "may have moved");
    }

    @Test
    void aCommunityWithABackupDoesNotStartEmpty() throws IOException {
        Path backup = backUp(Duration.ZERO);

        assertThat(findings("identity"))
                .singleElement()
                .asString()
                .startsWith("fail")
                .contains("has the backup " + backup);
    }

    @Test
    void theAgeOfTheBackupsAndASharedDiskAreReported() throws IOException {
        assertThat(findings("backup")).singleElement().asString().matches("warn.*has none.*");
        backUp(Duration.ofHours(50));
        assertThat(findings("backup")).singleElement().asString().matches("warn.*the newest is 50 h . min old.*");
        backUp(Duration.ofHours(25));
        Files.createDirectory(chat.resolve("data"));
        assertThat(String.join("\n", findings("backup")))
                .matches("ok.*the newest is 25 h . min old\nwarn.*on the disk of data-dir.*");
    }
}
