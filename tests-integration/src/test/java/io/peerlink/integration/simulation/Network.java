package io.peerlink.integration.simulation;

import io.grpc.ManagedChannel;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The simulated network between clients and routers: listeners, connections and their faults. */
final class Network {
    /** The time after which gRPC's keepalive closes a silent connection. */
    private static final long KEEP_ALIVE_NANOS = 30_000_000_000L;

    private final Scheduler scheduler;
    private final Conditions conditions;
    private final VirtualTunnels tunnels;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Set<String> refused = new HashSet<>();
    private final List<VirtualConnection> connections = new ArrayList<>();
    private long routerDistanceNanos;

    /**
     * The network conditions of one seed.
     *
     * @param latencyNanos the usual maximum latency of a frame
     * @param spikeNanos the maximum latency of one frame in fifty
     * @param window the frames in flight or unread, per call and direction, at which the sender stops being ready
     * @param bug the planted bug, if any
     */
    record Conditions(
            long latencyNanos,
            long spikeNanos,
            int window,
            @Nullable Bug bug) {}

    /** A router's port. */
    private record Host(VirtualProcess process, List<ServerServiceDefinition> services) {}

    Network(Scheduler scheduler, Conditions conditions) {
        this.scheduler = scheduler;
        this.conditions = conditions;
        this.tunnels = new VirtualTunnels(this);
    }

    VirtualTunnels tunnels() {
        return tunnels;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Conditions conditions() {
        return conditions;
    }

    /** Binds a process to an address. */
    void listen(String address, VirtualProcess process, List<ServerServiceDefinition> services) {
        hosts.put(address, new Host(process, services));
        refused.remove(address);
    }

    /** Refuses new connections to an address. Open connections stay. */
    void refuse(String address) {
        refused.add(address);
    }

    /** Creates a channel with its own connection, which opens on the first call. */
    ManagedChannel channel(VirtualProcess client, String address) {
        connections.removeIf(VirtualConnection::isOver);
        VirtualConnection connection = new VirtualConnection(this, client, address);
        connections.add(connection);
        return new VirtualChannel(connection);
    }

    /** Returns the process that listens at an address, or null. */
    @Nullable VirtualProcess listener(String address) {
        Host host = hosts.get(address);
        return host == null || host.process().isDead() || refused.contains(address) ? null : host.process();
    }

    @Nullable ServerMethodDefinition<?, ?> method(String address, String name) {
        Host host = hosts.get(address);
        if (host == null) {
            return null;
        }
        for (ServerServiceDefinition service : host.services()) {
            ServerMethodDefinition<?, ?> method = service.getMethod(name);
            if (method != null) {
                return method;
            }
        }
        return null;
    }

    /** Adds a constant delay in each direction between routers. */
    void separateRouters(long oneWayNanos) {
        routerDistanceNanos = oneWayNanos;
    }

    long routerDistanceNanos() {
        return routerDistanceNanos;
    }

    long latency() {
        return 20_000 + scheduler.upTo(scheduler.oneIn(50) ? conditions.spikeNanos() : conditions.latencyNanos());
    }

    /** Handles a process's death. Its connections close, or go silent if the whole machine failed. */
    void died(VirtualProcess process, boolean silently) {
        if (!silently) {
            tunnels.reset(process);
        }
        for (VirtualConnection connection : of(process)) {
            if (silently) {
                connection.silence(KEEP_ALIVE_NANOS);
            }
            connection.sever();
        }
    }

    /** Resets some connections. Both ends are notified. */
    void reset(int share) {
        for (VirtualConnection connection : List.copyOf(connections)) {
            if (scheduler.oneIn(share)) {
                connection.sever();
            }
        }
    }

    /** Stalls some connections for a while. They then resume or break. */
    void silence(int share, long nanos) {
        for (VirtualConnection connection : List.copyOf(connections)) {
            if (scheduler.oneIn(share)) {
                connection.silence(nanos);
                if (scheduler.oneIn(2)) {
                    connection.sever();
                }
            }
        }
    }

    private List<VirtualConnection> of(VirtualProcess process) {
        return connections.stream()
                .filter(connection -> connection.isBetween(process))
                .toList();
    }
}
