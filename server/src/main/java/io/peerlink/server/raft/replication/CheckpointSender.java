package io.peerlink.server.raft.replication;

import io.peerlink.server.raft.transport.RouterAddresses;
import io.peerlink.statemachine.LogPosition;
import io.peerlink.statemachine.MemoryBudget;
import io.peerlink.statemachine.snapshot.Checkpoint;
import io.peerlink.statemachine.snapshot.DamagedFileException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/**
 * Sends a checkpoint to a follower with Ratis' InstallSnapshot messages, on a connection of its own.
 *
 * <p>It replaces Ratis' sender, whose one timeout cannot be raised for slow links. That sender keeps every chunk on the heap until the
 * timeout expires, even after the reply, and it also waits for the timeout after the connection has failed. This sender holds at most
 * 16 chunks and notices a failed connection at once.
 */
// Ratis workaround: snapshot-sender
public final class CheckpointSender {
    /** A transfer fails when the follower acknowledges no chunk for this long. */
    static final Duration STALL_MAX = Duration.ofSeconds(30);

    /** Unsent chunks wait in direct memory, of which a small router has little. */
    private static final int CHUNKS_IN_FLIGHT = Math.toIntExact(MemoryBudget.shrink(16));

    static final long POLL_MS = 100;

    private final RouterAddresses addresses;
    private final @Nullable GrpcTlsConfig tls;
    private final Consumer<DamagedFileException> onDamage;

    /**
     * @param tls null for plain text
     * @param onDamage halts this router
     */
    public CheckpointSender(
            RouterAddresses addresses, @Nullable GrpcTlsConfig tls, Consumer<DamagedFileException> onDamage) {
        this.onDamage = onDamage;
        this.addresses = addresses;
        this.tls = tls;
    }

    /** Blocks the appender's thread until the follower has the checkpoint or a later state. */
    void send(LogAppender appender, SnapshotInfo checkpoint) throws IOException, InterruptedException {
        InstallSnapshotRequestProto header = header(appender, checkpoint);
        ManagedChannel channel = connect(appender.getFollower());
        try (CheckpointChunks chunks = new CheckpointChunks(files(checkpoint));
                TransferHeartbeats heartbeats =
                        new TransferHeartbeats(appender, checkpoint.getTermIndex(), connect(appender.getFollower()))) {
            Replies replies = new Replies(appender, checkpoint, heartbeats);
            StreamObserver<InstallSnapshotRequestProto> stream =
                    RaftServerProtocolServiceGrpc.newStub(channel).installSnapshot(replies);
            int inFlight = 0;
            while (chunks.hasNext() || inFlight > 0) {
                if (chunks.hasNext() && inFlight < CHUNKS_IN_FLIGHT) {
                    stream.onNext(request(header, chunks.next()));
                    appender.getFollower().updateLastRpcSendTime(false);
                    inFlight++;
                } else if (replies.next() == InstallSnapshotResult.ALREADY_INSTALLED) {
                    break;
                } else {
                    inFlight--;
                }
            }
            stream.onCompleted();
            channel.shutdown().awaitTermination(POLL_MS, TimeUnit.MILLISECONDS);
        } catch (DamagedFileException e) {
            onDamage.accept(e);
            throw e;
        } finally {
            channel.shutdownNow();
        }
    }

    private static Checkpoint files(SnapshotInfo checkpoint) {
        return new Checkpoint(
                Objects.requireNonNull(checkpoint.getFiles().get(0).getPath().getParent()),
                new LogPosition(checkpoint.getTerm(), checkpoint.getIndex()));
    }

    /**
     * Returns the fields that all requests of a transfer share. Ratis builds them under the server's lock, which a leader holds while it
     * steps down and waits for its appenders, so each would wait for the other for 5 s.
     */
    // Ratis workaround: step-down-deadlock
    private static InstallSnapshotRequestProto header(LogAppender appender, SnapshotInfo checkpoint) {
        RaftConfiguration routers = appender.getServer().getRaftConf();
        // This fails if the term has changed, so the configuration is that of this leader.
        AppendEntriesRequestProto heartbeat = appender.getLeaderState()
                .newAppendEntriesRequestProto(appender.getFollower(), List.of(), checkpoint.getTermIndex(), 0);
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(heartbeat.getServerRequest())
                .setLeaderTerm(heartbeat.getLeaderTerm())
                .setLastRaftConfigurationLogEntryProto(
                        LogProtoUtils.toLogEntryProto(routers, null, routers.getLogEntryIndex()))
                .build();
    }

    /** A follower rewrites and syncs its configuration for each request that has one, so only the first and the last do. */
    private static InstallSnapshotRequestProto request(InstallSnapshotRequestProto header, SnapshotChunkProto chunk) {
        InstallSnapshotRequestProto.Builder request = header.toBuilder().setSnapshotChunk(chunk);
        if (chunk.getRequestIndex() > 0 && !chunk.getDone()) {
            request.clearLastRaftConfigurationLogEntryProto();
        }
        return request.build();
    }

    private ManagedChannel connect(FollowerInfo follower) {
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(addresses.raft(follower.getPeer()))
                .proxyDetector(address -> null)
                .disableRetry();
        return (tls == null ? builder.usePlaintext() : builder.sslContext(GrpcUtil.buildSslContextForClient(tls)))
                .build();
    }

    /** Hands the follower's replies from gRPC's threads to the appender's thread. */
    private static final class Replies implements StreamObserver<InstallSnapshotReplyProto> {
        /** One reply for each chunk in flight, then the Throwable that ended the stream. */
        private final BlockingQueue<Object> events = new LinkedBlockingQueue<>(CHUNKS_IN_FLIGHT + 1);

        private final LogAppender appender;
        private final SnapshotInfo checkpoint;
        private final TransferHeartbeats heartbeats;

        Replies(LogAppender appender, SnapshotInfo checkpoint, TransferHeartbeats heartbeats) {
            this.appender = appender;
            this.checkpoint = checkpoint;
            this.heartbeats = heartbeats;
        }

        @Override
        public void onNext(InstallSnapshotReplyProto reply) {
            appender.getFollower().updateLastRpcResponseTime();
            events.offer(reply);
        }

        @Override
        public void onError(Throwable error) {
            events.offer(error);
        }

        @Override
        public void onCompleted() {
            events.offer(new IOException("the follower closed the stream"));
        }

        /** Waits for the next reply, which is SUCCESS or ALREADY_INSTALLED. */
        InstallSnapshotResult next() throws IOException, InterruptedException {
            long start = System.nanoTime();
            while (appender.isRunning()) {
                keepAlive();
                Object event = events.poll(POLL_MS, TimeUnit.MILLISECONDS);
                if (event instanceof InstallSnapshotReplyProto reply) {
                    return accepted(reply);
                }
                if (event instanceof Throwable error) {
                    throw new IOException(error.getMessage(), error);
                }
                if (System.nanoTime() - start > STALL_MAX.toNanos()) {
                    throw new IOException("no chunk was acknowledged for " + STALL_MAX.toSeconds() + " s");
                }
            }
            throw new IOException("the leader no longer replicates to this follower");
        }

        private InstallSnapshotResult accepted(InstallSnapshotReplyProto reply) throws IOException {
            InstallSnapshotResult result = reply.getResult();
            if (result == InstallSnapshotResult.NOT_LEADER) {
                appender.onFollowerTerm(reply.getTerm());
            }
            if (result != InstallSnapshotResult.SUCCESS && result != InstallSnapshotResult.ALREADY_INSTALLED) {
                throw new IOException("the follower replied " + result);
            }
            return result;
        }

        private void keepAlive() {
            heartbeats.sendIfDue();
            // Renews the lease that keeps the files on disk; see SnapshotStorage.
            checkpoint.getFiles();
            // Ratis abandons a membership change after three election timeouts without a reply, and a link may
            // stall for longer. A router that is still being added counts towards no majority.
            FollowerInfo follower = appender.getFollower();
            if (appender.getLeaderState().isFollowerBootstrapping(follower)) {
                follower.updateLastRpcResponseTime();
            }
        }
    }
}
