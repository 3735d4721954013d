package io.peerlink.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.OutgoingMessage;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A busy router caps its Raft log in bytes, although the log has far fewer entries than {@code keep-entries}. */
@Tag("parallel")
@Tag("extended")
final class LogByteCapIT {
    private static final int MIB = 1 << 20;

    @RegisterExtension
    static final TestCluster CLUSTER =
            TestCluster.ofOne().with("raft { checkpoint-bytes = 4 MiB, keep-bytes = 12 MiB }");

    @Test
    void theLogStaysNearKeepBytes() {
        Path raft = CLUSTER.leader().data().resolve("raft");
        try (TestPeer writer = CLUSTER.peer("writer");
                TestPeer absent = CLUSTER.peer("absent")) {
            absent.leave();
            OutgoingMessage message = OutgoingMessage.bytes("absent", new byte[MIB / 8], "application/octet-stream");
            for (int i = 0; i < 8 * 40; i++) {
                writer.client().sendAsync(message).join();
            }

            await().pollInterval(Duration.ofMillis(500))
                    .ignoreException(UncheckedIOException.class)
                    .untilAsserted(() -> {
                        // Keeps the router from becoming idle, which would also shrink the log.
                        writer.client().sendAsync(message).join();
                        assertThat(logBytes(raft)).isBetween(9L * MIB, 15L * MIB);
                    });
        }
    }

    private static long logBytes(Path raft) throws IOException {
        try (Stream<Path> files = Files.walk(raft, 3)) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith("log_"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
