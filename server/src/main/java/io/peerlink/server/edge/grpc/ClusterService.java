package io.peerlink.server.edge.grpc;

import static io.peerlink.server.edge.grpc.OperatorProofInterceptor.call;
import static io.peerlink.server.edge.grpc.UnaryCalls.respond;

import io.grpc.stub.StreamObserver;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetLeaderResponse;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.GetStateHashRequest;
import io.peerlink.protocol.v1.GetStateHashResponse;
import io.peerlink.protocol.v1.IntroduceRequest;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.server.edge.admin.ClusterHandler;

/** The gRPC front of {@link ClusterHandler}. */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
    private final ClusterHandler cluster;

    ClusterService(ClusterHandler cluster) {
        this.cluster = cluster;
    }

    @Override
    public void getLeader(GetLeaderRequest request, StreamObserver<GetLeaderResponse> response) {
        respond(response, () -> cluster.getLeader());
    }

    @Override
    public void getRouter(GetRouterRequest request, StreamObserver<GetRouterResponse> response) {
        respond(response, () -> cluster.getRouter(call(ClusterGrpc.getGetRouterMethod(), request)));
    }

    @Override
    public void getStateHash(GetStateHashRequest request, StreamObserver<GetStateHashResponse> response) {
        respond(response, () -> cluster.getStateHash(request));
    }

    @Override
    public void introduce(IntroduceRequest request, StreamObserver<IntroduceResponse> response) {
        respond(response, () -> cluster.introduce(request));
    }
}
