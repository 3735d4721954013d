package io.peerlink.server.raft.transport;

import io.peerlink.server.raft.tunnel.TunnelService;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Admits only router-to-router calls on the Raft port. Ratis also serves its client and admin protocols there, which
 * would let anyone who reaches the port write raw commands to the log.
 */
// Ratis workaround: open-services
public final class ServerProtocolFilter implements ServerInterceptor {
    private static final String ROUTER_SERVICE = RaftServerProtocolServiceGrpc.SERVICE_NAME;

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        String service = call.getMethodDescriptor().getServiceName();
        if (ROUTER_SERVICE.equals(service) || TunnelService.NAME.equals(service)) {
            return next.startCall(call, headers);
        }
        call.close(Status.PERMISSION_DENIED.withDescription("this port serves only other routers"), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
