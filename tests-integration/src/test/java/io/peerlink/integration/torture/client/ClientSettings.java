package io.peerlink.integration.torture.client;

import io.peerlink.integration.torture.history.Protocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings of a client process.
 *
 * @param client the process's number
 * @param directory the run's output directory, which also holds keys and cursors
 * @param servers the routers' client addresses
 * @param webServers the web addresses of the same routers, in the same order
 * @param seed the run's seed
 * @param runId stamped into every body
 * @param cast the numbers of participants
 * @param paceMs a peer's pause between two requests
 * @param rate the messages per second that all peers of the run send in addition
 */
public record ClientSettings(
        int client,
        Path directory,
        List<String> servers,
        List<String> webServers,
        long seed,
        long runId,
        Cast cast,
        int paceMs,
        int rate) {
    /** Returns a peer's share of the rate. An HTTP peer has none, because it makes one request at a time. */
    double rateOf(int peer) {
        long senders = IntStream.range(0, cast.peers())
                .filter(ClientSettings::hasSession)
                .count();
        return hasSession(peer) ? (double) rate / senders : 0;
    }

    private static boolean hasSession(int peer) {
        return Protocol.ofPeer(peer) != Protocol.HTTP;
    }

    /** Returns a workload's pause between two requests: its usual one, or the peers' pause if that is longer. */
    Duration paced(Duration usual) {
        return Duration.ofMillis(Math.max(usual.toMillis(), paceMs));
    }

    /**
     * The numbers of participants.
     *
     * @param clients the number of client processes
     * @param hasQueue whether the run has a queue, with two workers in each process
     */
    public record Cast(int clients, int peersPerClient, int groups, boolean hasQueue) {
        public int peers() {
            return clients * peersPerClient;
        }
    }
}
