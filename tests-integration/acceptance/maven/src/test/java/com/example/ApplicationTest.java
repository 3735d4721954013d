package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.peerlink.client.ClientBuilder;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.SendReceipt;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.testkit.TestRouter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses the SDK and the test kit in an application that has SLF4J 1.7. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class ApplicationTest {
    private static final int CHECKPOINT_ENTRIES = 100;

    @Test
    void theSdkExchangesAMessage() throws Exception {
        try (PeerLinkClient alice = connect(builder("java-alice"));
                PeerLinkClient bob = connect(builder("java-bob"))) {
            exchange(alice, bob, "java-bob");
        }
    }

    @Test
    void theTestRouterSurvivesCheckpointsUnderSlf4j17() throws Exception {
        assertThrows(ClassNotFoundException.class, () -> Class.forName("org.slf4j.spi.LoggingEventBuilder"));

        try (TestRouter router = TestRouter.start("raft.checkpoint-entries = " + CHECKPOINT_ENTRIES);
                PeerLinkClient alice = connect(router.builder("alice"));
                PeerLinkClient bob = connect(router.builder("bob"))) {
            // Each send waits for its result, so it is a log entry of its own.
            for (int i = 0; i < 4 * CHECKPOINT_ENTRIES; i++) {
                alice.send(OutgoingMessage.text("alice", "note " + i));
            }

            awaitCheckpoint(router);
            exchange(alice, bob, "bob");
        }
    }

    /** The test's timeout ends the wait if the router takes no checkpoint. */
    private static void awaitCheckpoint(TestRouter router) throws InterruptedException {
        try (ClusterClient status = new ClusterClient(Duration.ofSeconds(60))) {
            while (status.router(router.address()).log().checkpoint() < CHECKPOINT_ENTRIES) {
                Thread.sleep(100);
            }
        }
    }

    private static ClientBuilder builder(String name) {
        return PeerLinkClient.builder()
                .servers(System.getenv("PEERLINK_SERVERS").split(",", -1))
                .identity(Identity.generate(name));
    }

    /** The first connection loads many classes, which can take more than the default 10 s on a busy machine. */
    private static PeerLinkClient connect(ClientBuilder builder) {
        return builder.connectTimeout(Duration.ofSeconds(60)).build().connect();
    }

    private static void exchange(PeerLinkClient sender, PeerLinkClient recipient, String to) throws Exception {
        CompletableFuture<String> received = new CompletableFuture<>();
        recipient.subscribe(message -> received.complete(message.text()));
        sender.subscribeToReceipts();

        SendReceipt sent = sender.send(OutgoingMessage.text(to, "hello from Java"));

        assertEquals("hello from Java", received.get());
        sender.track(sent.id()).delivered(to).get();
    }
}
