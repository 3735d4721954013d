package io.peerlink.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalClusterTest {
    private static final Pattern ENTRY = Pattern.compile("\\{ id = \"(\\w+)\"");

    @TempDir
    private Path directory;

    @Test
    void newRouterDoesNotListForgottenRouters() throws IOException {
        LocalCluster cluster = LocalCluster.prepare(directory, directory, 3, "");
        cluster.forget(cluster.prepareRouter("n4"));

        assertEquals(List.of("n1", "n2", "n3", "n5"), listed(cluster.prepareRouter("n5")));
    }

    @Test
    void successorReplacesItsPredecessor() throws IOException {
        LocalCluster cluster = LocalCluster.prepare(directory, directory, 3, "");
        LocalRouter first = cluster.router("n1");
        LocalRouter second = cluster.router("n2");

        cluster.forget(first);
        assertEquals(List.of("n2", "n3", "n4"), listed(cluster.prepareSuccessor(first, "n4")));
        cluster.prepareSuccessor(second, "n5");
        cluster.forget(second);
        assertEquals(List.of("n3", "n4", "n5", "n6"), listed(cluster.prepareRouter("n6")));
    }

    private static List<String> listed(LocalRouter router) throws IOException {
        return ENTRY.matcher(Files.readString(router.config()))
                .results()
                .map(entry -> entry.group(1))
                .sorted()
                .toList();
    }
}
