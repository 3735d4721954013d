package io.peerlink.server.raft.transport;

import io.peerlink.server.raft.HistoryCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;

/** Delegates to Ratis' transport, and adds a {@linkplain RequestStamps stamp} to each request. Appenders bypass it, and add their own. */
// Ratis workaround: other-history
public record StampingRpc(GrpcServicesImpl transport, HistoryCheck history)
        implements GrpcServices, RaftServerAsynchronousProtocol {
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return transport.requestVote(request.toBuilder()
                .setServerRequest(RequestStamps.add(request.getServerRequest(), history))
                .build());
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return transport.startLeaderElection(request.toBuilder()
                .setServerRequest(RequestStamps.add(request.getServerRequest(), history))
                .build());
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return transport.appendEntries(request.toBuilder()
                .setServerRequest(RequestStamps.add(request.getServerRequest(), history))
                .build());
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return transport.installSnapshot(request.toBuilder()
                .setServerRequest(RequestStamps.add(request.getServerRequest(), history))
                .build());
    }

    @Override
    public CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request)
            throws IOException {
        return transport
                .async()
                .appendEntriesAsync(request.toBuilder()
                        .setServerRequest(RequestStamps.add(request.getServerRequest(), history))
                        .build());
    }

    @Override
    public CompletableFuture<ReadIndexReplyProto> readIndexAsync(ReadIndexRequestProto request) throws IOException {
        return transport
                .async()
                .readIndexAsync(request.toBuilder()
                        .setServerRequest(RequestStamps.add(request.getServerRequest(), history))
                        .build());
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return this;
    }

    @Override
    public void start() throws IOException {
        transport.start();
    }

    @Override
    public void close() throws IOException {
        transport.close();
    }

    @Override
    public RpcType getRpcType() {
        return transport.getRpcType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return transport.getInetSocketAddress();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        transport.addRaftPeers(peers);
    }

    @Override
    public void handleException(RaftPeerId router, Exception failure, boolean reconnect) {
        transport.handleException(router, failure, reconnect);
    }

    @Override
    public void notifyNotLeader(RaftGroupId group) {
        transport.notifyNotLeader(group);
    }
}
