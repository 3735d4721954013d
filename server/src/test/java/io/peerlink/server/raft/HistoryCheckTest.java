package io.peerlink.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.identity.DataDirectory;
import io.peerlink.server.identity.DataDirectory.Owner;
import io.peerlink.statemachine.Formats;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistoryCheckTest {
    private static final long BACKUP_INDEX = 50;

    @TempDir
    private Path directory;

    /** An empty epoch stands for a router that has applied nothing of its own history. A backup always has the epoch 100. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "founders before the first entry,         new,    ,    new,    ,    nobody,    true",
        "a restarted member,                      new,    100, new,    ,    sender,    true",
        "a member added during an absence,        new,    100, joined, 100, nobody,    true",
        "the leader of a replacement,             joined, ,    backup, 200, nobody,    true",
        "routers restored together,               backup, ,    backup, ,    nobody,    true",
        "a restarted founder that met this one,   joined, 200, backup, ,    recipient, true",
        "a candidate of a trial,                  new,    100, backup, ,    nobody,    false",
        "the same at a router that joined,        joined, 100, backup, ,    nobody,    false",
        "the leader of a trial,                   joined, 100, backup, 200, nobody,    false",
        "the production leader at a trial,        backup, ,    new,    100, nobody,    false",
        "a second restore of the same backup,     backup, 200, backup, ,    namesake,  false",
        "a new cluster with the same ids,         new,    ,    new,    ,    namesake,  false",
        "a leader that knows another directory,   new,    ,    joined, 100, other,     false"
    })
    void acceptsOnlyItsOwnHistory(
            String caller,
            String origin,
            Long epoch,
            String senderOrigin,
            Long senderEpoch,
            String recorded,
            boolean accepted) {
        DataDirectory own = data("n1", origin);
        DataDirectory sender = data("n2", senderOrigin);
        switch (recorded) {
            case "sender" -> own.recordDirectoryId("n2", sender.owner().directoryId());
            case "namesake" -> own.recordDirectoryId("n2", "another-disk");
            case "recipient" -> sender.recordDirectoryId("n1", own.owner().directoryId());
            case "other" -> sender.recordDirectoryId("n1", "another-disk");
            default -> {}
        }
        assertThat(history(own, epoch).accepts(history(sender, senderEpoch).stampFor("n1"), caller))
                .isEqualTo(accepted);
    }

    @Test
    void refusesACallerWithoutAStamp() {
        assertThat(history(data("n1", "new"), 100L).accepts(new byte[0], "old")).isFalse();
    }

    private DataDirectory data(String id, String origin) {
        DataDirectory.claimRestored(
                directory.resolve(id),
                new Owner(
                        "test",
                        id,
                        "disk-" + id,
                        origin.equals("backup") ? Owner.restoredUpTo(BACKUP_INDEX, "digest") : origin));
        assertThat(directory.resolve(id + "/raft/group/current/log").toFile().mkdirs())
                .isTrue();
        return DataDirectory.open(directory.resolve(id), "test", id, false);
    }

    private static HistoryCheck history(DataDirectory data, Long epoch) {
        AppliedState initial = data.owner().restored()
                ? new AppliedState(BACKUP_INDEX, OptionalLong.of(100), Formats.NEWEST, 0)
                : AppliedState.NONE;
        return new HistoryCheck(
                data,
                () -> epoch == null
                        ? initial
                        : new AppliedState(BACKUP_INDEX + 1, OptionalLong.of(epoch), Formats.NEWEST, 0));
    }
}
