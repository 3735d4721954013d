package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Protocol;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the accepted requests and the received messages of each protocol, by router and role, and the probes' queries. */
public final class Traffic {
    private static final int OPERATIONS_MIN = 20;

    private final Map<Integer, Event> routes = new HashMap<>();
    private final Map<Protocol, Counts> counts = new EnumMap<>(Protocol.class);
    private final Map<Integer, Long> reads = new TreeMap<>();
    private final Map<Integer, Long> barriers = new TreeMap<>();
    private long repeatedKeys;

    private static final class Counts {
        private final Map<Integer, Long> byRouter = new TreeMap<>();
        private long accepted;
        private long received;
        private long throughFollower;
    }

    Traffic() {}

    void on(Event event) {
        switch (event.kind()) {
            case ROUTE -> routes.put(event.peer(), event);
            case REPEATED -> repeatedKeys++;
            case PROBE_ANSWERED -> reads.merge(event.other(), 1L, Long::sum);
            case BARRIER_PASSED -> barriers.merge(event.other(), 1L, Long::sum);
            case OK, PRESENT -> count(event);
            default -> {}
        }
    }

    private void count(Event event) {
        Event route = routes.get(event.peer());
        Counts own = counts(route == null ? Protocol.GRPC : Protocol.ofCode(route.code()));
        if (event.kind() == Kind.OK) {
            own.accepted++;
        } else {
            own.received++;
        }
        if (route != null && route.other() > 0) {
            own.byRouter.merge(route.other(), 1L, Long::sum);
        }
        if (route != null && route.extra() == 1) {
            own.throughFollower++;
        }
    }

    private Counts counts(Protocol protocol) {
        return counts.computeIfAbsent(protocol, any -> new Counts());
    }

    /** Lists the counts that are too low for the run to have tested each protocol on each router. */
    public List<String> missing(int routers, boolean probesReads) {
        List<String> missing = new ArrayList<>();
        for (Protocol protocol : Protocol.values()) {
            Counts own = counts(protocol);
            require(missing, own.accepted, protocol.label() + " requests accepted", OPERATIONS_MIN);
            require(missing, own.received, protocol.label() + " messages received", OPERATIONS_MIN);
            requireOnEach(missing, own.byRouter, protocol.label() + " operations", routers);
            if (routers > 1) {
                require(
                        missing,
                        own.throughFollower,
                        protocol.label() + " operations through a follower",
                        OPERATIONS_MIN);
            }
        }
        require(missing, repeatedKeys, "idempotency keys repeated", 1);
        if (probesReads) {
            requireOnEach(missing, reads, "reads checked", routers);
            requireOnEach(missing, barriers, "readiness checks confirmed", routers);
        }
        return missing;
    }

    static void requireOnEach(List<String> missing, Map<Integer, Long> counts, String what, int routers) {
        for (int router = 1; router <= routers; router++) {
            require(missing, counts.getOrDefault(router, 0L), what + " on router " + router, 1);
        }
    }

    static void require(List<String> missing, long count, String what, int minimum) {
        if (count < minimum) {
            missing.add(count + " " + what + " (of at least " + minimum + ")");
        }
    }

    /** Returns one line for each protocol, and one for the reads. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        for (Protocol protocol : Protocol.values()) {
            Counts own = counts(protocol);
            lines.add(protocol.label() + ": " + own.accepted + " requests accepted, " + own.received
                    + " messages received"
                    + ", " + own.throughFollower + " of both through a follower, by router " + own.byRouter
                    + (protocol == Protocol.HTTP ? ", " + repeatedKeys + " idempotency keys repeated" : ""));
        }
        lines.add("reads checked, by router " + reads + "; readiness checks confirmed, by router " + barriers);
        return String.join(System.lineSeparator(), lines);
    }
}
