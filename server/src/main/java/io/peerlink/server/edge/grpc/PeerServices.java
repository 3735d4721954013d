package io.peerlink.server.edge.grpc;

import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.AccountHandler;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.raft.LinearizableReads;
import java.util.List;

/** The gRPC services for peers, without a port. The simulation serves them over its own network. */
public final class PeerServices {
    private PeerServices() {}

    /** The session stream, and the calls beside it. */
    public static List<ServerServiceDefinition> of(EdgeContext context, LinearizableReads reads) {
        return List.of(
                ServerInterceptors.intercept(
                        new SessionService(context), new ChannelBindingInterceptor(), new RemoteAddressInterceptor()),
                ServerInterceptors.intercept(
                        new QueryService(context, new QueryHandler(reads, context.queries())),
                        new SessionTokenInterceptor()),
                ServerInterceptors.intercept(
                        new AccountService(new AccountHandler(context)), new SessionTokenInterceptor()));
    }
}
