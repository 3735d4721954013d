package io.peerlink.server.edge.grpc;

import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.AccountHandler;
import io.peerlink.server.edge.session.Authenticator;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.TokenHandler;
import io.peerlink.server.raft.LinearizableReads;
import java.util.List;

/** The gRPC services for peers, without a port. The simulation serves them over its own network. */
public final class PeerServices {
    private PeerServices() {}

    /** The session stream, and the calls beside it. */
    public static List<ServerServiceDefinition> of(EdgeContext context, LinearizableReads reads) {
        FrameMapper mapper = new FrameMapper(context.config(), context.freeSpace()::isLow);
        PeerCalls calls = new PeerCalls(new Authenticator(context), new QueryHandler(reads, context.queries()));
        return List.of(
                ServerInterceptors.intercept(
                        new SessionService(context, mapper, calls),
                        new ChannelBindingInterceptor(),
                        new RemoteAddressInterceptor(),
                        new CredentialsInterceptor()),
                ServerInterceptors.intercept(new QueryService(calls), new CredentialsInterceptor()),
                ServerInterceptors.intercept(
                        new AccountService(calls, new AccountHandler(context), new TokenHandler(context, mapper)),
                        new CredentialsInterceptor()));
    }
}
