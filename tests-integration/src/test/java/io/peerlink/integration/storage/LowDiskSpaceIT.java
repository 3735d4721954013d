package io.peerlink.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.Receipt;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** On a nearly full disk, new messages are refused with a clear code and other requests continue. Freeing space restores sends. */
@Tag("parallel")
@Tag("extended")
final class LowDiskSpaceIT {
    private static final int MIB = 1 << 20;

    private static final long FREE = usable();

    /** Leaves the cluster enough free space for the test, on any disk that can hold the build. */
    private static final long FLOOR = FREE - Math.min(512L * MIB, FREE / 4);

    /** How far below the floor the test fills the disk, so that space freed by other processes does not end the condition. */
    private static final long BELOW = Math.min(128L * MIB, FLOOR / 4);

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("disk-free-min = " + FLOOR + " B");

    static long usable() {
        try {
            return Files.getFileStore(Files.createDirectories(Distribution.scratch()))
                    .getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void messagesAreRefusedUntilDiskSpaceIsFreed() throws Exception {
        Path ballast = CLUSTER.directory().resolve("ballast");
        try (TestPeer alice = CLUSTER.peer("room-alice");
                TestPeer bob = CLUSTER.peer("room-bob")) {
            bob.leave();
            MessageId waiting = alice.sent("room-bob");
            fill(ballast);
            await("sends are refused").until(() -> refusal(alice).equals(Optional.of(ErrorCode.STORAGE_LOW)));
            bob.reconnect();
            await("waiting messages are still delivered and confirmed")
                    .until(() -> alice.hasReceipt(Receipt.Kind.DELIVERED, "room-bob", waiting));
            Files.delete(ballast);
            await("sends are accepted again").until(() -> refusal(alice).isEmpty());
            assertThat(CLUSTER.leader().isRunning()).isTrue();
        } finally {
            Files.deleteIfExists(ballast);
        }
    }

    /** Writes until the free space is below the floor. It writes real data, because some file systems do not allocate blocks for zeros. */
    private static void fill(Path file) throws IOException {
        byte[] chunk = new byte[16 * MIB];
        new Random(1).nextBytes(chunk);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (usable() > FLOOR - BELOW) {
                assertThat(channel.size())
                        .as("bytes written without reaching the floor")
                        .isLessThan(8 * (FREE - FLOOR));
                channel.write(ByteBuffer.wrap(chunk));
                // A file system may not account for the data before the sync.
                channel.force(false);
            }
        }
    }

    /** Sends a message, and returns its error code if it is refused. */
    private static Optional<ErrorCode> refusal(TestPeer sender) {
        try {
            sender.client().sendAsync(OutgoingMessage.text("room-bob", "hello")).join();
            return Optional.empty();
        } catch (CompletionException e) {
            return e.getCause() instanceof PeerLinkException refused ? Optional.of(refused.code()) : Optional.empty();
        }
    }
}
