package io.peerlink.integration.simulation;

import io.peerlink.server.raft.tunnel.Tunnel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tunnels between the simulated routers, and their faults. */
final class VirtualTunnels {
    private final Network network;
    private final Scheduler scheduler;
    private final Map<String, Port> ports = new HashMap<>();
    /** By sender and receiver. */
    private final Map<List<String>, Long> silentUntil = new HashMap<>();

    private final List<Side> opened = new ArrayList<>();

    private record Port(VirtualProcess process, Function<Tunnel, Tunnel.Listener> acceptor) {}

    VirtualTunnels(Network network) {
        this.network = network;
        this.scheduler = network.scheduler();
    }

    void listen(VirtualProcess process, Function<Tunnel, Tunnel.Listener> acceptor) {
        ports.put(process.name(), new Port(process, acceptor));
    }

    Tunnel.Dialer dialer(VirtualProcess from) {
        return (router, first, listener) -> {
            Port port = Objects.requireNonNull(ports.get(router.id()));
            Side near = new Side(from, any -> listener);
            Side far = new Side(port.process(), port.acceptor());
            near.other = far;
            far.other = near;
            opened.removeIf(side -> side.ended);
            opened.add(near);
            if (port.process().isDead()) {
                far.abort();
            } else {
                near.send(first);
            }
            return near;
        };
    }

    /** Delays everything that one router sends to another. It arrives afterwards, even if its sender has given the tunnel up. */
    void silence(String from, String to, long nanos) {
        silentUntil.merge(List.of(from, to), scheduler.now() + nanos, Math::max);
    }

    /** Breaks the tunnels of a process. Messages on their way to it are lost. */
    void reset(VirtualProcess process) {
        opened.stream()
                .flatMap(side -> Stream.of(side, side.other))
                .filter(side -> side.process == process)
                .forEach(Side::abort);
    }

    private final class Side implements Tunnel {
        private final VirtualProcess process;
        private final Tunnel.Listener listener;
        private final ArrayDeque<Runnable> incoming = new ArrayDeque<>();
        private Side other = this;
        private long lastArrival;
        private boolean ended;

        private Side(VirtualProcess process, Function<Tunnel, Tunnel.Listener> listener) {
            this.process = process;
            this.listener = listener.apply(this);
        }

        @Override
        public void send(byte[] message) {
            if (!ended) {
                other.receive(() -> other.listener.onMessage(message));
            }
        }

        private void receive(Runnable event) {
            long sent = Math.max(
                    scheduler.now(), silentUntil.getOrDefault(List.of(other.process.name(), process.name()), 0L));
            lastArrival = Math.max(lastArrival, sent + network.routerDistanceNanos() + network.latency());
            incoming.add(event);
            process.at(lastArrival, () -> {
                if (!ended) {
                    incoming.remove().run();
                }
            });
        }

        @Override
        public void finish() {
            abort();
        }

        @Override
        public void abort() {
            if (!ended) {
                ended = true;
                process.after(0, () -> listener.onEnd(Tunnel.End.BROKEN));
                other.receive(other::abort);
            }
        }
    }
}
