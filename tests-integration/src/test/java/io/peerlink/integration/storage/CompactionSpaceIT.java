package io.peerlink.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.PeerLinkException;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.TestCluster;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A router whose tables fill the disk stops accepting messages early enough that a compaction cannot take the free space below {@code
 * disk-free-min}.
 */
@Tag("extended")
final class CompactionSpaceIT extends SdkFixture {
    private static final long MIB = 1 << 20;
    private static final long ROOM = 512 * MIB;
    private static final long DISK_FREE_MIN = LowDiskSpaceIT.usable() - ROOM;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("disk-free-min = " + DISK_FREE_MIN + " B");

    CompactionSpaceIT() {
        super(CLUSTER);
    }

    @Test
    void messagesAreRefusedWellAboveTheConfiguredMinimum() {
        PeerLinkClient sender = connect("alice");
        connect("bob");
        byte[] body = new byte[256 * 1024];
        Random random = new Random(1);
        ErrorCode refusal = null;
        for (long sent = 0; sent < 2 * ROOM && refusal == null; sent += body.length) {
            random.nextBytes(body);
            try {
                sender.send(OutgoingMessage.bytes("bob", body, "application/octet-stream"));
            } catch (PeerLinkException e) {
                refusal = e.code();
            }
        }

        assertThat(refusal).isEqualTo(ErrorCode.STORAGE_LOW);
        assertThat((LowDiskSpaceIT.usable() - DISK_FREE_MIN) / MIB).isGreaterThan(32);
    }
}
