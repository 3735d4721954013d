package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkClient;
import io.peerlink.client.identity.Identity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Opens two archives that version 0.8.0 recorded, and that no later version can write. One has the data directories of a cluster that never
 * left the first log format, because its third router never started. The other has a backup from the middle of the migrations that followed.
 *
 * <p>Alice owns each group, and Bob is a member. Carol joined, wrote and left. After a checkpoint, Alice wrote to Bob.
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
}
