package io.peerlink.integration.soak;

import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.soak.load.Api;
import io.peerlink.integration.torture.environment.RouterFiles;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.state.DueTask;
import io.peerlink.statemachine.store.ColumnFamily;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The exact size of each of a router's tables. The tasks in DUE count by type, so that a frequent type cannot hide the growth of another.
 *
 * @param rows the number of rows by table
 * @param bytes the size of their keys and values
 */
record TableSizes(Map<String, Long> rows, Map<String, Long> bytes) {
    private static final int ATTEMPTS = 3;

    /** Makes the router take a checkpoint, and reads a copy of it in the scratch directory. */
    static TableSizes of(LocalRouter router, Path scratch) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Files.createDirectories(scratch);
            try {
                new Api(router, "").post("cluster/checkpoint", Map.of("router", router.id()));
                Checkpoint.list(checkpoints(router)).get(0).restoreTo(scratch);
                return read(scratch);
            } catch (RuntimeException e) {
                // A purge can delete the checkpoint while it is copied.
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            } finally {
                RouterFiles.delete(scratch);
            }
        }
    }

    private static Path checkpoints(LocalRouter router) throws IOException {
        try (Stream<Path> groups = Files.list(router.data().resolve("raft"))) {
            return groups.map(group -> group.resolve("sm"))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static TableSizes read(Path database) {
        TableSizes sizes = new TableSizes(new TreeMap<>(), new TreeMap<>());
        try (RocksStore store = RocksStore.open(database);
                ReadSnapshot snapshot = store.backgroundSnapshot()) {
            for (ColumnFamily table : ColumnFamily.values()) {
                snapshot.scanRaw(table, new byte[0], (key, value) -> {
                    String name = table == ColumnFamily.DUE ? "DUE/" + taskType(key) : table.name();
                    sizes.rows.merge(name, 1L, Long::sum);
                    sizes.bytes.merge(name, (long) key.length + value.length, Long::sum);
                    return true;
                });
            }
        }
        return sizes;
    }

    private static DueTask.Type taskType(byte[] key) {
        return Arrays.stream(DueTask.Type.values())
                .filter(type -> DueTask.isOf(type, key))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the mean size of a row of the table, or 0 if it is empty. */
    double bytesPerRow(ColumnFamily table) {
        return (double) bytes.getOrDefault(table.name(), 0L) / rows.getOrDefault(table.name(), 1L);
    }
}
