package io.peerlink.integration.torture.nemesis;

import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.torture.environment.Environment;
import io.peerlink.integration.torture.environment.Environment.Need;
import io.peerlink.integration.torture.proxy.ProxyMain;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The proxies of a run, one at each router's advertised addresses, if a fault needs them. A router that is added later has none. */
public final class Proxies implements AutoCloseable {
    private final List<ControlledProcess> processes = new ArrayList<>();
    private volatile boolean disturbsClients;

    /** The kind of connection that a relay forwards. */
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

    /** Prepares the proxies without starting them. */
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
            processes.add(new ControlledProcess("proxy", number, router.place().prefix(), words, log));
        }
    }

    private static String relay(String name, String known) {
        return name + "=" + known + "=" + Environment.BOUND_HOST + known.substring(known.lastIndexOf(':'));
    }

    /** Starts the proxies. The routers are unreachable until then. */
    public void start() {
        processes.forEach(ControlledProcess::start);
        processes.forEach(ControlledProcess::awaitReady);
    }

    /** Delays the traffic between routers for the rest of the run. */
    public void separateRouters(Duration roundTrip) {
        if (processes.isEmpty()) {
            throw new IllegalStateException("a round-trip time needs the proxies, which are not available");
        }
        order(Line.RAFT, "distance", roundTrip.toMillis() / 2);
    }

    /** Sends a command to all relays for one kind of connection, and returns the sum of the responses. */
    long order(Line line, String word, long value) {
        if (line == Line.CLIENT) {
            disturbsClients = !word.equals("mend");
        }
        return processes.stream()
                .flatMapToLong(
                        process -> line.relays.stream().mapToLong(relay -> process.send(relay + "." + word, value)))
                .sum();
    }

    /** Returns true while a fault affects the client and web ports. Thread-safe. */
    public boolean disturbsClients() {
        return disturbsClients;
    }

    @Override
    public void close() {
        processes.forEach(ControlledProcess::kill);
    }
}
