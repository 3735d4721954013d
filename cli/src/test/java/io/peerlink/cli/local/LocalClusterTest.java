package io.peerlink.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class LocalClusterTest {
    private static final Pattern ENTRY = Pattern.compile("\\{ id = \"(\\w+)\"");

    @TempDir
    private Path directory;

    @Test
    void newRouterDoesNotListForgottenRouters() throws IOException {
        LocalCluster cluster = LocalCluster.prepare(directory, directory, 3, "");
        cluster.forget(add(cluster, "n4"));

        assertEquals(List.of("n1", "n2", "n3", "n5"), listed(add(cluster, "n5")));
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
        assertEquals(List.of("n3", "n4", "n5", "n6"), listed(add(cluster, "n6")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void routersGetNoPortThatAnOutgoingConnectionCanTake() throws IOException {
        String[] range = Files.readAllLines(Path.of("/proc/sys/net/ipv4/ip_local_port_range"))
                .get(0)
                .split("\\s+", -1);
        LocalRouter router = LocalCluster.prepare(directory, directory, 1, "").router("n1");

        assertThat(List.of(router.clientAddress(), router.raftAddress(), router.httpAddress(), router.webAddress()))
                .map(address -> URI.create("//" + address).getPort())
                .noneMatch(port -> port >= Integer.parseInt(range[0]) && port <= Integer.parseInt(range[1]));
    }

    private static List<String> listed(LocalRouter router) throws IOException {
        return ENTRY.matcher(Files.readString(router.config()))
                .results()
                .map(entry -> entry.group(1))
                .sorted()
                .toList();
    }

    private static LocalRouter add(LocalCluster cluster, String id) {
        cluster.prepareRouters(List.of(id), List.of(RouterPlacement.LOOPBACK));
        return cluster.router(id);
    }
}
