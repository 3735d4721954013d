package io.peerlink.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Reserves loopback TCP ports for a server that binds them later, or binds them again after a restart. Thread-safe.
 *
 * <p>The ports lie outside the ephemeral range, from which the kernel serves outgoing connections and binds to port 0. An idle UDP socket
 * with the same number marks each reservation, so that this class never returns the port in another process or class loader.
 */
public final class LocalPorts {
    /** Common services use lower ports, and browsers refuse some of them. */
    private static final int FIRST = 12_000;

    private static final int LAST = 65_535;
    private static final Path LINUX_EPHEMERAL_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    /** The default ephemeral ranges of Linux, macOS and Windows all start at or above this port. */
    private static final int EPHEMERAL_FIRST = 32_768;

    private static final Map<Integer, DatagramSocket> MARKERS = new ConcurrentHashMap<>();

    private LocalPorts() {}

    /** Returns a free port, which stays reserved until {@link #release} or the end of this process. */
    public static int reserve() {
        return reserve(ephemeralRange());
    }

    /** Returns an ephemeral port only if no other is free, because a system can declare all ports ephemeral. */
    static int reserve(IntPredicate ephemeral) {
        for (IntPredicate wanted : List.of(ephemeral.negate(), ephemeral)) {
            int[] ports = IntStream.rangeClosed(FIRST, LAST).filter(wanted).toArray();
            int start = ThreadLocalRandom.current().nextInt(LAST);
            for (int i = 0; i < ports.length; i++) {
                int port = ports[(start + i) % ports.length];
                if (tryReserve(port)) {
                    return port;
                }
            }
        }
        throw new UncheckedIOException(new BindException("no loopback port is free"));
    }

    /** Ends a reservation. Ignores a port that is not reserved. */
    public static void release(int port) {
        DatagramSocket marker = MARKERS.remove(port);
        if (marker != null) {
            marker.close();
        }
    }

    /** Marks the port first, so that the TCP probe cannot disturb the server of another reservation. */
    private static boolean tryReserve(int port) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try {
            MARKERS.put(port, new DatagramSocket(address));
        } catch (BindException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot reserve a loopback port", e);
        }
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(false);
            probe.bind(address);
            return true;
        } catch (IOException e) {
            release(port);
            return false;
        }
    }

    private static IntPredicate ephemeralRange() {
        try {
            String[] range = Files.readAllLines(LINUX_EPHEMERAL_RANGE).get(0).split("\\s+", -1);
            int first = Integer.parseInt(range[0]);
            int last = Integer.parseInt(range[1]);
            return port -> port >= first && port <= last;
        } catch (IOException e) {
            return port -> port >= EPHEMERAL_FIRST;
        }
    }
}
