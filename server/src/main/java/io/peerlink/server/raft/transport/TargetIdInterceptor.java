package io.peerlink.server.raft.transport;

import io.peerlink.server.raft.HistoryCheck;
import io.peerlink.server.raft.tunnel.TunnelService;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Rejects Raft calls and tunnels that are addressed to another Raft id. Ratis does not check this, so a new router at the address
 * of one that lost its disk would vote and acknowledge in its name. It also rejects every call from another history, and the Raft calls of
 * senders that are not trusted yet.
 */
// Ratis workaround: wrong-target
public final class TargetIdInterceptor implements ServerInterceptor {
    private static final Status WRONG_TARGET =
            Status.FAILED_PRECONDITION.withDescription("another router now listens at this address");

    private static final Status OTHER_HISTORY =
            Status.FAILED_PRECONDITION.withDescription("the router at this address holds another history");
    private static final Status UNVERIFIED = Status.UNAVAILABLE.withDescription(
            "this router was restored, and has not verified that the caller shares its history");

    private final ByteString ownId;
    private final HistoryCheck history;
    private final Predicate<String> isTrusted;

    /** @param isTrusted tests the Raft id of a request's sender */
    public TargetIdInterceptor(String raftId, HistoryCheck history, Predicate<String> isTrusted) {
        this.history = history;
        this.isTrusted = isTrusted;
        this.ownId = RaftPeerId.valueOf(raftId).toByteString();
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        SocketAddress caller = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        Status ofTunnel = TunnelService.NAME.equals(call.getMethodDescriptor().getServiceName())
                ? checkTunnel(headers, caller)
                : Status.OK;
        if (!ofTunnel.isOk()) {
            call.close(ofTunnel, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(ReqT message) {
                if (refused) {
                    return;
                }
                Status status = check(message, caller);
                if (status.isOk()) {
                    super.onMessage(message);
                } else {
                    refused = true;
                    call.close(status, new Metadata());
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private Status checkTunnel(Metadata headers, @Nullable SocketAddress caller) {
        byte[] target = headers.get(TunnelService.TARGET);
        if (target != null && !ByteString.copyFrom(target).equals(ownId)) {
            return WRONG_TARGET;
        }
        byte[] stamp = Objects.requireNonNullElse(headers.get(TunnelService.HISTORY), new byte[0]);
        return history.accepts(stamp, caller) ? Status.OK : OTHER_HISTORY;
    }

    private Status check(Object message, @Nullable SocketAddress caller) {
        if (message instanceof byte[]) {
            // A tunnel names its target in the call's headers.
            return Status.OK;
        }
        RaftRpcRequestProto header = header(message);
        if (header == null) {
            return Status.UNIMPLEMENTED.withDescription(
                    "unknown request type " + message.getClass().getSimpleName());
        }
        if (!header.getReplyId().equals(ownId)) {
            return WRONG_TARGET;
        }
        if (!history.accepts(RequestStamps.of(header), caller)) {
            return OTHER_HISTORY;
        }
        return isTrusted.test(header.getRequestorId().toStringUtf8()) ? Status.OK : UNVERIFIED;
    }

    /** Returns the request's header, or null for an unknown request type, whose target cannot be checked. */
    private static @Nullable RaftRpcRequestProto header(Object message) {
        if (message instanceof AppendEntriesRequestProto append) {
            return append.getServerRequest();
        }
        if (message instanceof RequestVoteRequestProto vote) {
            return vote.getServerRequest();
        }
        if (message instanceof InstallSnapshotRequestProto snapshot) {
            return snapshot.getServerRequest();
        }
        if (message instanceof ReadIndexRequestProto read) {
            return read.getServerRequest();
        }
        return message instanceof StartLeaderElectionRequestProto election ? election.getServerRequest() : null;
    }
}
