package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.Conversation;
import io.peerlink.client.CursorStore;
import io.peerlink.client.GroupMember;
import io.peerlink.client.GroupRole;
import io.peerlink.client.HistoryMessage;
import io.peerlink.client.IncomingMessage;
import io.peerlink.client.MessageId;
import io.peerlink.client.MessageStatus.RecipientStatus;
import io.peerlink.client.MessageStatus.State;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.integration.structure.Checkout;
import io.peerlink.integration.support.Clusters;
import io.peerlink.integration.support.Tools;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebResponse;
import io.peerlink.integration.support.web.WebhookEndpoint;
import io.peerlink.server.audit.AuditCheck;
import io.peerlink.statemachine.engine.StateMachine;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's router and SDK open the files that each release wrote in {@link StoredDataFixture}. */
@Tag("parallel")
final class StoredDataIT {
    private static final Path DISTRIBUTION = Checkout.root().resolve("bin/target/dist");

    @TempDir
    private Path directory;

    private final WebhookEndpoint endpoint = new WebhookEndpoint();

    @AfterEach
    void closeEndpoint() {
        endpoint.close();
    }

    private LocalCluster router() {
        return Clusters.inThisJvm(StoredDataFixture.router(DISTRIBUTION, directory, endpoint.origin()));
    }

    static List<Path> archives() throws IOException {
        return Baseline.all(Baseline.STORED_DATA);
    }

    static List<Path> firstAndLastArchives() throws IOException {
        List<Path> all = archives();
        return List.of(all.get(0), all.get(all.size() - 1));
    }

    /** Release 0.8.0 was the first with communities. */
    static List<Path> archivesWithACommunity() throws IOException {
        return archives().stream()
                .filter(archive -> version(archive).compareTo(ModuleDescriptor.Version.parse("0.8.0")) >= 0)
                .toList();
    }

    private static ModuleDescriptor.Version version(Path archive) {
        return ModuleDescriptor.Version.parse(String.valueOf(archive.getName(archive.getNameCount() - 2)));
    }

    static List<Path> otherArchives() throws IOException {
        List<Path> all = archives();
        return all.subList(1, all.size() - 1);
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("otherArchives")
    void theFilesOfTheOtherReleasesOpen(Path archive) throws IOException {
        theDataDirectoryKeysCursorAndAuditLogOpen(archive);
    }

    @ParameterizedTest
    @MethodSource("firstAndLastArchives")
    void theDataDirectoryKeysCursorAndAuditLogOpen(Path archive) throws IOException {
        Archive.unpack(archive, directory);
        try (LocalCluster cluster = router()) {
            LocalRouter router = Clusters.start(cluster);

            List<IncomingMessage> waiting = assertCheckpointContent(cluster, 4);
            assertThat(waiting.get(3).text()).isEqualTo("after the checkpoint");
            assertThat(bobReceives(cluster))
                    .as("the cursor file suppresses the redelivery")
                    .containsExactly("new");
            assertThat(history(cluster)).containsExactly("Grüße", "handled, not confirmed", "new");

            long released = auditLines(router);
            new ClusterAdmin(cluster.servers(), PATIENCE).checkpoint(router.clientAddress());
            assertThat(released).isPositive();
            assertThat(auditLines(router)).isGreaterThan(released);
            assertApiData(router, false);
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("archives")
    void theBackupRestores(Path archive) throws Exception {
        Archive.unpack(archive, directory);
        Files.move(directory.resolve(StoredDataFixture.DATA), directory.resolve("unused"));
        try (LocalCluster cluster = router()) {
            restore(cluster);
            LocalRouter router = Clusters.start(cluster);

            assertCheckpointContent(cluster, 3);
            assertThat(bobReceives(cluster)).containsExactly("new");
            assertThat(history(cluster)).containsExactly("Grüße", "new");
            assertApiData(router, true);
        }
    }

    /** Restores the backup in the cluster's directory to its first router. */
    static void restore(LocalCluster cluster) throws IOException, InterruptedException {
        Process restore = new ProcessBuilder(
                        DISTRIBUTION.resolve("bin/peerlink-server").toString(),
                        "restore",
                        cluster.directory().resolve(StoredDataFixture.BACKUP).toString(),
                        "-c",
                        cluster.routers().get(0).config().toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(restore.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(restore.waitFor()).as(output).isZero();
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("archivesWithACommunity")
    void theChatAppOpensWhatItSavedInABrowser(Path archive) throws Exception {
        Tools.require("chromium");
        Archive.unpack(archive, directory);
        try (LocalCluster cluster = router()) {
            StoredCommunityData.runBrowser("open", Clusters.start(cluster), directory, Map.of());
        }
    }

    /** Scheduled backups are pruned only by the history that wrote them. */
    @ParameterizedTest
    @MethodSource("archives")
    void theBackupNamesItsHistory(Path archive) throws IOException {
        Archive.unpack(archive, directory);

        assertThat(StateMachine.epochOf(directory.resolve(StoredDataFixture.BACKUP)))
                .isPositive()
                .isEqualTo(StateMachine.epochOf(
                        directory.resolve(StoredDataFixture.DATA).resolve("live")));
    }

    /** Checks what {@link StoredApiData} wrote. Release 0.1.0 had none of it. */
    private void assertApiData(LocalRouter router, boolean restored) throws IOException {
        Path file = directory.resolve(StoredApiData.FILE);
        if (!Files.exists(file)) {
            return;
        }
        JsonObject kept = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
        WebClient owner = WebClient.of(router).as(kept.get("owner").getAsString());
        WebClient worker = owner.as(kept.get("worker").getAsString());

        assertThat(owner.get("/v1/tokens").column("tokens", "label")).containsExactly("registration", "build server");
        owner.as(kept.get("send-only").getAsString()).get("/v1/tokens").expect(403, "NOT_PERMITTED");
        assertThat(owner.get("/v1/peers?tag=ops").column("peers", "display_name"))
                .containsExactly("Größe");
        owner.post("/v1/peers", "{'name':'customer'}").expect(409, "NAME_TAKEN");
        owner.as(StoredApiData.ISSUER.valid("customer")).get("/v1/me").expect(200);

        WebResponse rest = worker.get("/v1/inbox?after=" + kept.get("cursor").getAsString());
        if (restored) {
            rest.expect(410, "CLUSTER_CHANGED");
        } else {
            assertThat(rest.column("items", "text")).containsExactly("unseen");
        }

        assertThat(owner.get("/v1/queues/builds/dead").column("dead_letters", "text", "reason"))
                .containsExactly("dead bad input");
        // The leases may have ended since they were stored, but their attempts remain.
        assertThat(attempts(owner, 2)).containsExactly("worker");
        assertThat(attempts(owner, 3)).hasSize(restored ? 0 : 1);
        owner.post("/v1/queues/builds/dead/retry", "").expect(200);
        assertThat(worker.post("/v1/queues/builds/leases?max=3", "").column("jobs", "text"))
                .contains("dead");
        // Since release 0.3.0.
        if (kept.has("author")) {
            assertThat(directory.resolve(StoredDataFixture.BACKUP)).isDirectoryContaining("glob:**.blob");
            new StoredApplicationCheck(router, kept, restored).run(endpoint);
        }
        // Since release 0.4.0.
        if (kept.has("ann")) {
            new StoredChatCheck(router, kept, restored).run(directory);
        }
        // Since release 0.5.0.
        if (kept.has("support")) {
            new StoredGovernanceCheck(router, kept, restored).run(directory);
        }
        // Since release 0.6.0.
        if (kept.has("archivist")) {
            new StoredFeedCheck(router, kept, restored).run(directory);
        }
        // Since release 0.7.0.
        if (kept.has("steward")) {
            new StoredRoomCheck(router, kept, restored).run(DISTRIBUTION, directory);
        }
        // Since release 0.8.0.
        if (kept.has("clerk")) {
            new StoredCommunityCheck(router, kept, restored).run();
        }
    }

    private static List<String> attempts(WebClient owner, int job) {
        JsonObject status = owner.get("/v1/conversations/builds/messages/" + job + "/status")
                .json();
        return status.getAsJsonObject("job").getAsJsonArray("history").asList().stream()
                .map(attempt -> attempt.getAsJsonObject().get("worker").getAsString())
                .toList();
    }

    /** Returns the messages that waited for carol. */
    private static List<IncomingMessage> assertCheckpointContent(LocalCluster cluster, int waitingForCarol) {
        List<IncomingMessage> received = new CopyOnWriteArrayList<>();
        try (PeerLinkClient alice = connect(cluster, "alice");
                PeerLinkClient carol = connect(cluster, "carol")) {
            assertThat(alice.members("team").join())
                    .extracting(GroupMember::peer, GroupMember::role)
                    .containsExactly(tuple("alice", GroupRole.OWNER), tuple("carol", GroupRole.MEMBER));
            assertThat(alice.blocked().join()).containsExactly("dave");
            assertThat(carol.chat().conversations("", 10).join().items())
                    .as("the migration lists the released conversations")
                    .extracting(Conversation::name, Conversation::unread)
                    .containsExactly(tuple("alice", waitingForCarol - 1L), tuple("team", 1L));
            assertThat(alice.status(MessageId.parse("alice~bob/1")).join().recipients())
                    .extracting(RecipientStatus::peer, RecipientStatus::state)
                    .containsExactly(tuple("bob", State.READ));
            assertThat(alice.status(MessageId.parse("team/1")).join().recipients())
                    .extracting(RecipientStatus::peer, RecipientStatus::state)
                    .containsExactly(tuple("carol", State.SENT));

            carol.subscribe(received::add);
            await().until(() -> received.size() == waitingForCarol);
        }
        assertThat(received.get(0).text()).isEqualTo("to the group");
        assertThat(received.get(1).body()).containsExactly(0, 1, -1);
        assertThat(received.get(1).contentType()).isEqualTo("application/octet-stream");
        assertThat(received.get(2).text())
                .as("decrypted with the released key file")
                .isEqualTo("sealed");
        return received;
    }

    /** Sends bob one more message, and returns every message that his handler receives up to that one. */
    private List<String> bobReceives(LocalCluster cluster) {
        List<String> received = new CopyOnWriteArrayList<>();
        try (PeerLinkClient alice = connect(cluster, "alice");
                PeerLinkClient bob = StoredDataFixture.client(cluster, "bob")
                        .registerIfUnknown(false)
                        .cursorStore(CursorStore.file(directory.resolve(StoredDataFixture.CURSOR)))
                        .build()
                        .connect()) {
            alice.send(OutgoingMessage.text("bob", "new"));
            bob.subscribe(message -> received.add(message.text()));
            await().until(() -> received.contains("new"));
        }
        return received;
    }

    private static List<String> history(LocalCluster cluster) {
        try (PeerLinkClient alice = connect(cluster, "alice")) {
            return alice.history("alice~bob", 0, 10).join().messages().stream()
                    .map(HistoryMessage::text)
                    .toList();
        }
    }

    /** Fails unless the router knows the name with the key from the fixture's key file. */
    private static PeerLinkClient connect(LocalCluster cluster, String name) {
        return StoredDataFixture.client(cluster, name)
                .registerIfUnknown(false)
                .build()
                .connect();
    }

    private static long auditLines(LocalRouter router) throws IOException {
        AuditCheck.Verdict verdict = AuditCheck.of(router.data());
        assertThat(verdict).isInstanceOf(AuditCheck.Verdict.Intact.class);
        return ((AuditCheck.Verdict.Intact) verdict).lines();
    }
}
