package io.peerlink.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.config.ConfigLoader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.junit.jupiter.api.Test;

/** Tests the relationships between Ratis settings. */
final class RaftSettingsTest {
    private static final String THREE = IntStream.rangeClosed(1, 3)
            .mapToObj(i ->
                    "{ id = n%d, client = \"127.0.0.1:%d\", raft = \"127.0.0.1:%d\" }".formatted(i, 7400 + i, 7410 + i))
            .collect(Collectors.joining(",", "[", "]"));
    /** The approximate duration of an election among routers that have just started. */
    private static final long ELECTION_MS = 300;

    private static RaftProperties of(String router) {
        return RaftSettings.properties(
                ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_ROUTER_ID", router, "PEERLINK_ROUTERS", THREE)),
                CorruptionPolicy.EXCEPTION);
    }

    /** If it has the longest log, it is the only electable router when another one returns. */
    @Test
    void leaderThatLostQuorumCanCampaignAgainSoon() {
        RaftProperties settings = of("n1");
        assertThat(RaftServerConfigKeys.LeaderElection.leaderStepDownWaitTime(settings)
                        .toLong(TimeUnit.MILLISECONDS))
                .isBetween(
                        Rpc.timeoutMax(settings).toLong(TimeUnit.MILLISECONDS),
                        3 * Rpc.timeoutMax(settings).toLong(TimeUnit.MILLISECONDS));
    }

    /** A write that Ratis refuses would disconnect all sessions. */
    @Test
    void writeLimitCoversAllBatchesInFlight() {
        int batches = 64;
        RaftProperties settings = RaftSettings.properties(
                ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_RAFT_BATCHES_IN_FLIGHT", String.valueOf(batches))),
                CorruptionPolicy.EXCEPTION);

        assertThat(RaftServerConfigKeys.Write.byteLimit(settings).getSize())
                .isGreaterThan(batches
                        * RaftServerConfigKeys.Log.Appender.bufferByteLimit(settings)
                                .getSize());
    }

    @Test
    void retriesToAnAbsentFollowerStayPaced() {
        RetryPolicy policy = RetryPolicy.parse(RaftServerConfigKeys.Log.Appender.retryPolicy(of("n1")), "appender");

        assertThat(policy.handleAttemptFailure(() -> Integer.MAX_VALUE)
                        .getSleepTime()
                        .toLong(TimeUnit.MILLISECONDS))
                .isGreaterThan(100);
    }

    @Test
    void firstElectionTimeoutsAreStaggered() {
        long before = 0;
        for (String router : List.of("n1", "n2", "n3")) {
            RaftProperties settings = of(router);
            assertThat(Rpc.firstElectionTimeoutMin(settings).toLong(TimeUnit.MILLISECONDS))
                    .as("the first timeout of %s", router)
                    .isGreaterThan(before);
            before = Rpc.firstElectionTimeoutMax(settings).toLong(TimeUnit.MILLISECONDS) + ELECTION_MS;
        }
    }
}
