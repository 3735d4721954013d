package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.ClientBuilder;
import io.peerlink.client.CursorStore;
import io.peerlink.client.MessageId;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.identity.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Runs a short scenario on one router and archives the files that the router and its clients wrote. */
final class StoredDataFixture {
    static final String DATA = "n1";
    static final String BACKUP = "backup";
    /** Identity keys, encryption keys, known peers, tokens and cursors. */
    static final String CLIENTS = "clients";

    static final String CURSOR = CLIENTS + "/bob.cursor";

    private StoredDataFixture() {}

    /** A router that keeps everything and permits edits for 100 years, so that the fixture does not expire. */
    static LocalCluster router(Path distribution, Path directory, String webhookOrigin) {
        return LocalCluster.prepare(
                        distribution,
                        directory,
                        1,
                        "limits.ttl = 36500d, retention { history = 36500d, incarnations = 36500d, receipts = 36500d }\n"
                                + "limits.edit-window = 36500d\n"
                                + "webhooks.allow = [\"" + webhookOrigin + "\"]\n" + StoredApiData.ISSUER.config()
                                + "\n" + StoredGovernanceData.CONFIG + "\n" + StoredFeedData.CONFIG
                                + "\n" + StoredRoomData.CONFIG + "\n" + StoredCommunityData.CONFIG)
                .withWeb();
    }

    static ClientBuilder client(LocalCluster cluster, String name) {
        Path keys = cluster.directory().resolve(CLIENTS);
        return PeerLinkClient.builder()
                .servers(cluster.servers())
                .identity(Identity.loadOrCreate(keys, name))
                .endToEnd(keys)
                .connectTimeout(PATIENCE);
    }

    static void write(Path distribution, Path archive) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("peerlink-fixture");
        StoredApplicationData application = new StoredApplicationData();
        LocalCluster cluster = router(distribution, directory, application.origin());
        try (application;
                cluster) {
            cluster.start();
            run(distribution, cluster, application);
        }
        // RocksDB's LOG files are diagnostics that describe the host.
        Archive.pack(
                directory,
                name -> name.matches("(" + DATA + "|" + BACKUP + "|" + CLIENTS + ")/.*")
                        && !name.matches(".*/LOG(\\..*)?"),
                archive);
        cluster.delete();
    }

    private static void run(Path distribution, LocalCluster cluster, StoredApplicationData application)
            throws IOException, InterruptedException {
        LocalRouter router = cluster.awaitLeader(PATIENCE);
        StoredApiData api = new StoredApiData(cluster.webUrls().get(0));
        try (PeerLinkClient alice = client(cluster, "alice").build().connect();
                PeerLinkClient carol = client(cluster, "carol").build().connect();
                PeerLinkClient bob = client(cluster, "bob")
                        .cursorStore(CursorStore.file(cluster.directory().resolve(CURSOR)))
                        .build()
                        .connect()) {
            CompletableFuture<Void> crashed = new CompletableFuture<>();
            bob.subscribe(message -> {
                if (message.text().equals("handled, not confirmed")) {
                    router.kill();
                    crashed.complete(null);
                }
            });
            alice.subscribeToReceipts();
            alice.createGroup("team").join();
            carol.joinGroup("team").join();
            alice.block("dave").join();
            carol.keyPublished().join();
            MessageId read = alice.send(OutgoingMessage.text("bob", "Grüße")).id();
            alice.track(read).delivered("bob").join();
            bob.markRead(read).join();
            alice.send(OutgoingMessage.text("team", "to the group"));
            alice.send(OutgoingMessage.bytes("carol", new byte[] {0, 1, -1}, "application/octet-stream"));
            alice.send(OutgoingMessage.text("carol", "sealed").sealed());
            api.writeBeforeCheckpoint();
            ClusterAdmin admin = new ClusterAdmin(cluster.servers(), PATIENCE);
            application.writeBeforeCheckpoint(api, admin);
            StoredChatData chat = new StoredChatData(api);
            chat.writeBeforeCheckpoint();
            chat.saveTimeline(distribution, cluster.webUrls().get(0), cluster.directory());
            StoredGovernanceData governance = new StoredGovernanceData(api);
            governance.writeBeforeCheckpoint(admin);
            governance.saveTimeline(distribution, cluster.webUrls().get(0), cluster.directory());
            StoredFeedData feed = new StoredFeedData(api);
            feed.writeBeforeCheckpoint(admin, router, cluster.directory());
            StoredRoomData rooms = new StoredRoomData(api);
            rooms.writeBeforeCheckpoint(admin, distribution, router, cluster.directory());
            StoredCommunityData community = new StoredCommunityData(api, admin);
            community.writeBeforeCheckpoint(distribution, router, cluster.directory());
            admin.backup(cluster.directory().resolve(BACKUP));
            admin.checkpoint(router.clientAddress());

            application.writeAfterCheckpoint(api);
            chat.writeAfterCheckpoint();
            governance.writeAfterCheckpoint();
            feed.writeAfterCheckpoint();
            rooms.writeAfterCheckpoint();
            community.writeAfterCheckpoint();
            api.writeAfterCheckpoint(cluster.directory());
            alice.send(OutgoingMessage.text("carol", "after the checkpoint"));
            alice.sendAsync(OutgoingMessage.text("bob", "handled, not confirmed"));
            crashed.join();
            // Gives the client time to save its cursor. The confirmation cannot reach the dead router.
            bob.drain(Duration.ofSeconds(1));
        }
    }
}
