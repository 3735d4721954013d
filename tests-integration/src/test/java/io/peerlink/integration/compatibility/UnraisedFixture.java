package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.client.OutgoingMessage;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.identity.Identity;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Records the data directories of a cluster that never left the first log format, because its third router never started. It then starts
 * that router, and records a backup from the middle of the migrations that follow.
 */
final class UnraisedFixture {
    /** More than the first step of each migration covers. They sort before the direct conversation, which must wait for its listing. */
    static final List<String> GROUPS =
            IntStream.range(100, 550).mapToObj(number -> "a" + number).toList();

    private UnraisedFixture() {}

    static LocalCluster cluster(Path distribution, Path directory, int size, String config) {
        return LocalCluster.prepare(
                distribution,
                directory,
                size,
                "limits.ttl = 36500d, retention { history = 36500d, incarnations = 36500d, receipts = 36500d }\n"
                        + config);
    }

    static PeerLinkClient connect(LocalCluster cluster, String name) {
        return PeerLinkClient.builder()
                .servers(cluster.servers())
                .identity(Identity.loadOrCreate(cluster.directory().resolve(StoredDataFixture.CLIENTS), name))
                .connectTimeout(PATIENCE)
                .build()
                .connect();
    }

    static <T> List<T> all(BiFunction<String, Integer, CompletableFuture<Page<T>>> pages) {
        List<T> all = new ArrayList<>();
        String cursor = "";
        do {
            Page<T> page = pages.apply(cursor, 100).join();
            all.addAll(page.items());
            cursor = page.cursor();
        } while (!cursor.isEmpty());
        return all;
    }

    static void write(Path distribution, Path directories, Path backup) throws IOException {
        Path directory = Files.createTempDirectory("peerlink-fixture");
        // Ticks continue the migrations, so the backup must precede the next one.
        LocalCluster cluster = cluster(distribution, directory, 3, "tick = 1m");
        try (cluster) {
            List<LocalRouter> majority = cluster.routers().subList(0, 2);
            majority.forEach(LocalRouter::start);
            fill(cluster, majority);
            majority.forEach(LocalRouter::kill);
            Archive.pack(directory, name -> isKept(name, "n1|n2"), directories);

            cluster.start();
            LocalRouter leader = cluster.awaitLeader(PATIENCE);
            await().atMost(PATIENCE).until(() -> cluster.hasNewestFormat(leader));
            new ClusterAdmin(cluster.servers(), PATIENCE).backup(directory.resolve(StoredDataFixture.BACKUP));
            Archive.pack(directory, name -> isKept(name, StoredDataFixture.BACKUP), backup);
            requireUnfinishedMigrations(directory.resolve(StoredDataFixture.BACKUP));
        }
        cluster.delete();
    }

    /** Opening the backup changes its files. */
    private static void requireUnfinishedMigrations(Path backup) {
        try (RocksStore store = RocksStore.open(backup);
                ReadSnapshot rows = store.snapshot()) {
            for (DueTask.Type type :
                    List.of(DueTask.Type.LISTING, DueTask.Type.INDEXING, DueTask.Type.TEXT_MIGRATION)) {
                if (!DueTask.exists(rows, type)) {
                    throw new IllegalStateException("a tick has finished " + type + "; record the baseline again");
                }
            }
        }
    }

    /** Alice owns each group, and Bob is a member. Carol joins, writes and leaves. */
    private static void fill(LocalCluster cluster, List<LocalRouter> running) {
        String leader = cluster.awaitLeader(PATIENCE).clientAddress();
        try (PeerLinkClient alice = connect(cluster, "alice");
                PeerLinkClient bob = connect(cluster, "bob");
                PeerLinkClient carol = connect(cluster, "carol");
                ClusterClient status = new ClusterClient(PATIENCE)) {
            forEachGroup(alice::createGroup);
            forEachGroup(bob::joinGroup);
            forEachGroup(carol::joinGroup);
            forEachGroup(group -> carol.sendAsync(OutgoingMessage.text(group, "to " + group)));
            forEachGroup(carol::leaveGroup);
            ClusterAdmin admin = new ClusterAdmin(cluster.servers(), PATIENCE);
            running.forEach(router -> admin.checkpoint(router.clientAddress()));
            alice.send(OutgoingMessage.text("bob", "after the checkpoint"));
            if (status.logFormats(leader).inForce() != Formats.BASELINE) {
                throw new IllegalStateException("the cluster has raised its log format");
            }
        }
    }

    private static void forEachGroup(Function<String, CompletableFuture<?>> call) {
        GROUPS.stream().map(call).toList().forEach(CompletableFuture::join);
    }

    private static boolean isKept(String name, String directories) {
        return name.matches("(" + directories + "|" + StoredDataFixture.CLIENTS + ")/.*")
                && !name.matches(".*/LOG(\\..*)?");
    }
}
