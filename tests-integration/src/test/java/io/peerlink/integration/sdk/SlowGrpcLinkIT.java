package io.peerlink.integration.sdk;

import static io.peerlink.testing.Timeouts.LONG_PATIENCE;
import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.ConnectionEvent;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.SdkFixture;
import io.peerlink.integration.support.ShellProcess;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.ThrottledLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The SDK and the command line with their default timeouts on a link of 64 kbit/s. */
@Tag("parallel")
@Tag("extended")
final class SlowGrpcLinkIT extends SdkFixture {
    private static final int BODY_BYTES_MAX = 256 * 1024;
    private static final int PACKET_BYTES = 1_400;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne();

    private final List<ConnectionEvent> events = new CopyOnWriteArrayList<>();

    SlowGrpcLinkIT() {
        super(CLUSTER);
    }

    private static ThrottledLink link(int chunkBytes) throws IOException {
        return ThrottledLink.of64Kbit(CLUSTER.servers().get(0), chunkBytes);
    }

    private ClientBuilder behind(ThrottledLink link, String name) {
        return builder(Identity.generate(name)).servers(link.address()).connectionListener(events::add);
    }

    private static OutgoingMessage body(String to, int bytes) {
        return OutgoingMessage.bytes(to, new byte[bytes], "application/octet-stream");
    }

    /**
     * Asserts that the client never reconnected. After a reconnect, it could have bypassed the slow link through the router's advertised
     * address.
     */
    private void assertKeptItsStream() {
        assertThat(events).noneMatch(ConnectionEvent.Lost.class::isInstance);
    }

    @Test
    void anUploadMayOutlastTheAckAndRequestTimeouts() throws IOException {
        try (ThrottledLink link = link(PACKET_BYTES)) {
            PeerLinkClient slow = connect(behind(link, "up").requestTimeout(Duration.ofSeconds(3)));

            assertThat(slow.sendAsync(body("up", 32_000))).succeedsWithin(PATIENCE);
            assertKeptItsStream();
        }
    }

    @Test
    @Tag("long")
    void aBacklogAndAHistoryPageOfTheMaximumSizeArrive() throws IOException {
        try (ThrottledLink link = link(PACKET_BYTES)) {
            PeerLinkClient slow = connect(behind(link, "down").requestTimeout(Duration.ofSeconds(10)));
            PeerLinkClient fast = connect("down-sender");
            numbers(150).forEach(number -> fast.send(body("down", 1_000)));
            fast.send(body("down", BODY_BYTES_MAX));
            AtomicInteger received = new AtomicInteger();

            slow.subscribe(message -> received.incrementAndGet());

            await().atMost(LONG_PATIENCE)
                    .until(() ->
                            received.get() == 151 || events.stream().anyMatch(ConnectionEvent.Lost.class::isInstance));
            assertKeptItsStream();
            assertThat(slow.history("down-sender", 0, 1)).succeedsWithin(LONG_PATIENCE);
            assertKeptItsStream();
        }
    }

    @Test
    @Tag("long")
    void aJobAndItsReplyMayEachTakeLongerThanTheLease() throws IOException {
        PeerLinkClient boss = connect("far-boss");
        boss.queue("far")
                .create(QueueOptions.defaults().withMaxAttempts(1).withLease(Duration.ofSeconds(10)))
                .join();
        try (ThrottledLink link = link(PACKET_BYTES)) {
            WorkQueue queue = connect(behind(link, "far-worker")).queue("far");
            queue.join().join();
            queue.work(job -> job.reply(job.body(), job.contentType()));

            HistoryMessage reply = boss.request(body("far", BODY_BYTES_MAX), LONG_PATIENCE);

            assertThat(reply.body()).hasSize(BODY_BYTES_MAX);
            await().until(() -> boss.queue("far").info().join().totals().confirmed() == 1);
            assertKeptItsStream();
        }
    }

    @Test
    @Tag("long")
    void aLinkThatDeliversInBurstsIsGivenMoreTime() throws IOException {
        try (ThrottledLink link = link(32 * 1024)) {
            PeerLinkClient slow = connect(behind(link, "bursts"));

            assertThat(slow.sendAsync(body("bursts", 100_000))).succeedsWithin(LONG_PATIENCE);
        }
    }

    @Test
    @Tag("long")
    void theCommandLineSendsABodyOfTheMaximumSize(@TempDir Path data) throws IOException {
        String file =
                Files.write(data.resolve("body"), new byte[BODY_BYTES_MAX]).toString();
        try (ThrottledLink link = link(PACKET_BYTES);
                ShellProcess register = ShellProcess.start(CLUSTER.servers(), data, "--id", "cli", "register")) {
            assertThat(register.end()).isZero();
            try (ShellProcess send =
                    ShellProcess.start(List.of(link.address()), data, "--id", "cli", "send", "cli", "-f", file)) {
                assertThat(send.end()).as("%s", send.errors()).isZero();
                assertThat(link.forwardedBytes()).isBetween((long) BODY_BYTES_MAX, BODY_BYTES_MAX + 20_000L);
            }
        }
    }
}
