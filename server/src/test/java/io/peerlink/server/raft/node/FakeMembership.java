package io.peerlink.server.raft.node;

import io.peerlink.server.raft.Checkpoints;
import io.peerlink.server.raft.ElectionTimeouts;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.transport.RouterAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** Builds a {@link Membership} for tests that must not depend on Ratis. */
public final class FakeMembership {
    private FakeMembership() {}

    /** Checkpoints that always cover the required index. */
    static final Checkpoints AT_ONCE = new Checkpoints() {
        @Override
        public long demand() {
            return 0;
        }

        @Override
        public long newestIndex() {
            return 0;
        }
    };

    /** Returns a membership for router n1 that supports only checkpoints. */
    public static Membership makingCheckpoints(Runnable onCheckpoint) {
        return makingCheckpoints(onCheckpoint, AT_ONCE);
    }

    static Membership makingCheckpoints(Runnable onCheckpoint, Checkpoints checkpoints) {
        Function<Object[], Object> make = arguments -> {
            try {
                onCheckpoint.run();
            } catch (CompletionException e) {
                return CompletableFuture.failedFuture(e);
            }
            return CompletableFuture.completedFuture(RaftClientReply.newBuilder()
                    .setRequest((RaftClientRequest) arguments[0])
                    .setSuccess()
                    .build());
        };
        RaftServer server = Stubs.of(
                RaftServer.class, Map.of("getId", none -> RaftPeerId.valueOf("n1"), "snapshotManagementAsync", make));
        return new Membership(
                server,
                RaftGroupId.randomId(),
                checkpoints,
                new RouterAddresses(List.of()),
                new ElectionTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(1)));
    }
}
