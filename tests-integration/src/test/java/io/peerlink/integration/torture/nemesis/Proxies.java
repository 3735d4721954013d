package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.Environment;
import io.peerlink.integration.torture.environment.Environment.Need;
import io.peerlink.integration.torture.proxy.ProxyMain;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The proxies of a run, one where each router is known; none if the run needs none. A router added later has none. */
public final class Proxies implements AutoCloseable {
    private final List<ToldProcess> processes = new ArrayList<>();

    /** Who talks over the connections. */
    enum Line {
        /** Clients to routers. */
        CLIENT("client", "web"),
        /** Routers to routers. */
        RAFT("raft");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> relays;

        Line(String... relays) {
            this.relays = List.of(relays);
        }
    }

    /** Prepares them; starts nothing. */
    public Proxies(Environment ground, LocalCluster cluster, Path log, long seed) {
        if (ground.obstacle(Need.PROXY).isPresent()) {
            return;
        }
        for (LocalRouter router : cluster.routers()) {
            int number = processes.size();
            List<String> words = List.of(
                    "-Xmx100m",
                    ProxyMain.class.getName(),
                    String.valueOf(seed + number),
                    relay("client", router.clientAddress()),
                    relay("web", router.webAddress()),
                    relay("raft", router.raftAddress()));
            processes.add(new ToldProcess("proxy", number, router.place().prefix(), words, log));
        }
    }

    private static String relay(String name, String known) {
        return name + "=" + known + "=" + Environment.BOUND_HOST + known.substring(known.lastIndexOf(':'));
    }

    /** Starts all; routers cannot be reached before. */
    public void start() {
        processes.forEach(ToldProcess::start);
        processes.forEach(ToldProcess::awaitReady);
    }

    /** Gives all relays of a line the same order and returns the sum of their answers. */
    long order(Line line, String word, long value) {
        return processes.stream()
                .flatMapToLong(
                        process -> line.relays.stream().mapToLong(relay -> process.tell(relay + "." + word, value)))
                .sum();
    }

    @Override
    public void close() {
        processes.forEach(ToldProcess::kill);
    }
}
