package io.peerlink.integration.storage;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.integration.support.Incompressible;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.integration.support.TestCluster;
import io.peerlink.integration.support.TestPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An idle router with the default Raft settings frees the disk space of messages that it no longer retains. */
@Tag("parallel")
@Tag("long")
@RouterProcesses(1)
final class DiskUseIT {
    private static final int BODY_BYTES = 250_000;
    private static final int BODIES = 400;

    @RegisterExtension
    static final TestCluster CLUSTER = TestCluster.ofOne().with("retention.history = 1s");

    @Test
    void anIdleRouterFreesTheSpaceOfConsumedMessages() {
        LocalRouter router = CLUSTER.leader();
        try (PeerLinkClient alice = connect("alice");
                PeerLinkClient bob = connect("bob")) {
            alice.subscribe(message -> {});
            for (int i = 0; i < BODIES; i++) {
                alice.sendAsync(OutgoingMessage.bytes(
                                "bob", Incompressible.bytes(BODY_BYTES), "application/octet-stream"))
                        .join();
            }
            await("the log and the tables hold the bodies")
                    .ignoreException(UncheckedIOException.class)
                    .until(() -> bytesIn(router.data()) > (long) BODIES * BODY_BYTES);
            AtomicInteger received = new AtomicInteger();
            bob.subscribe(message -> received.incrementAndGet());
            await().until(() -> received.get() == BODIES);

            await().ignoreException(UncheckedIOException.class)
                    .untilAsserted(() -> assertThat(bytesIn(router.data())).isLessThan(10_000_000));
        }
        CLUSTER.kill(router);
        CLUSTER.startAll();
        try (TestPeer carol = CLUSTER.peer("carol")) {
            assertThat(carol.send("bob")).as("bob is still registered").succeedsWithin(PATIENCE);
        }
    }

    private static PeerLinkClient connect(String name) {
        return PeerLinkClient.builder()
                .servers(CLUSTER.servers())
                .identity(Identity.generate(name))
                .build()
                .connect();
    }

    /** Counts a file with several hard links once. */
    private static long bytesIn(Path directory) throws IOException {
        Map<Object, Long> sizes = new HashMap<>();
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.toList()) {
                try {
                    BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                    sizes.put(file.fileKey(), file.size());
                } catch (NoSuchFileException e) {
                    // The router deleted it after the listing.
                }
            }
        }
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }
}
