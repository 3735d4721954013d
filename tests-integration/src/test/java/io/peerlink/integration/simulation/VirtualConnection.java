package io.peerlink.integration.simulation;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A simulated TCP connection, which carries calls until it closes or breaks. */
final class VirtualConnection {
    private final Network network;
    private final VirtualProcess client;
    private final String address;
    private final List<VirtualCall<?, ?>> calls = new ArrayList<>();
    /** The process that accepted the connection. It does not change if another process later binds the address. */
    private @Nullable VirtualProcess router;

    private long silentUntil;
    private boolean over;

    VirtualConnection(Network network, VirtualProcess client, String address) {
        this.network = network;
        this.client = client;
        this.address = address;
    }

    Network network() {
        return network;
    }

    VirtualProcess client() {
        return client;
    }

    String address() {
        return address;
    }

    boolean isOver() {
        return over;
    }

    boolean isBetween(VirtualProcess process) {
        return client == process || router == process;
    }

    /** Returns the process at the other end, and connects first if necessary. Returns null if the connection is refused. */
    @Nullable VirtualProcess router() {
        if (over) {
            return null;
        }
        if (router == null) {
            router = network.listener(address);
        }
        return router;
    }

    void carry(VirtualCall<?, ?> call) {
        calls.add(call);
    }

    /** Delays all frames for a while. */
    void silence(long nanos) {
        silentUntil = Math.max(silentUntil, network.scheduler().now() + nanos);
    }

    long silentUntil() {
        return silentUntil;
    }

    /** Breaks the connection. Frames in flight are lost, and each end notices after its own delay. */
    void sever() {
        if (!over) {
            over = true;
            calls.forEach(call -> call.lose(silentUntil));
        }
    }

    /** Closes the connection from the client side. */
    void close() {
        calls.forEach(call -> call.cancel(Status.UNAVAILABLE.withDescription("the channel was shut down")));
    }
}
