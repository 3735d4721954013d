package io.peerlink.server.raft.node;

import static org.awaitility.Awaitility.await;

import io.peerlink.server.raft.election.LeaderContactTracker;
import io.peerlink.server.raft.election.LeaderWatch;
import io.peerlink.server.raft.transport.RouterAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower dies after it has accepted the leader's heartbeat connection, and the reset is lost. gRPC then waits forever for a handshake. */
@Tag("extended")
final class StuckHeartbeatConnectionTest {
    @TempDir
    private Path directory;

    @Test
    void leaderReachesTheRestartedFollower() throws IOException {
        try (RatisTrio trio = new RatisTrio(directory)) {
            RaftServer leader;
            Socket stuck;
            try (ServerSocket silent = new ServerSocket(trio.port(3), 50, InetAddress.getLoopbackAddress())) {
                leader = trio.startMajority();
                // The connections for votes and entries were opened during the election, before the one for heartbeats.
                stuck = acceptLast(silent);
            }
            LeaderWatch watch = new LeaderWatch(
                    () -> RatisTrio.division(leader),
                    new RouterAddresses(List.of()),
                    new LeaderContactTracker(),
                    Duration.ofSeconds(1),
                    () -> {});
            try (stuck;
                    watch) {
                RaftServer.Division follower = RatisTrio.division(trio.start("n3"));

                await().atMost(Duration.ofSeconds(45))
                        .until(() -> follower.getInfo().getLeaderId() != null);
            }
        }
    }

    /** Accepts the waiting connections, and then closes all but the last. */
    private static Socket acceptLast(ServerSocket server) throws IOException {
        List<Socket> accepted = new ArrayList<>();
        server.setSoTimeout(500);
        try {
            while (true) {
                accepted.add(server.accept());
            }
        } catch (SocketTimeoutException e) {
            server.close();
        }
        Socket last = accepted.remove(accepted.size() - 1);
        for (Socket earlier : accepted) {
            earlier.close();
        }
        return last;
    }
}
