package io.peerlink.integration.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Random;
import java.util.stream.IntStream;

/** Finds ports for {@code bin/cluster}, which derives all of them from one base port. */
public final class ClusterPorts {
    private ClusterPorts() {}

    /**
     * Returns a base port in the range whose client, Raft, web and monitoring ports are all free. Nothing reserves them, so each test
     * class needs its own range, below the ports of {@code LocalPorts}.
     */
    public static int freeBase(int from, int to) {
        return new Random()
                .ints(from, to)
                .filter(base -> IntStream.of(1, 2, 3, 11, 12, 13, 21, 22, 23, 81, 82, 83)
                        .allMatch(i -> isFree(base + i)))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
