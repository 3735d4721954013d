package io.peerlink.server.tls;

import io.grpc.ServerCredentials;
import io.grpc.internal.FixedObjectPool;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator.ServerFactory;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;

/**
 * Builds gRPC TLS contexts from a router's credentials. It uses the JDK's provider, which reports the local certificate of every
 * connection, including resumed ones, and behaves the same on all platforms.
 */
public final class TlsContexts {
    private TlsContexts() {}

    /**
     * Builds the credentials of the client port. gRPC runs the expensive handshake steps on its call executor, which here is the event
     * loop, so this method substitutes a separate executor.
     *
     * @param handshakes runs those steps, of about a millisecond each; a connection is closed if its step is rejected
     */
    public static ServerCredentials forClients(RouterTls tls, Executor handshakes) {
        SslContext context = build(SslContextBuilder.forServer(tls.clients().identity()), tls.clientProtocols());
        ServerFactory negotiators =
                InternalNettyServerCredentials.toNegotiator(NettySslContextServerCredentials.create(context));
        return InternalNettyServerCredentials.create(
                (ServerFactory) ofCalls -> negotiators.newNegotiator(new FixedObjectPool<>(handshakes)));
    }

    /** Builds the context for calls to other routers' client ports. */
    public static SslContext forCalls(RouterTls tls) {
        return build(SslContextBuilder.forClient().trustManager(tls.clients().trust()), tls.routerProtocols());
    }

    private static SslContext build(SslContextBuilder builder, List<String> protocols) {
        try {
            return GrpcSslContexts.configure(builder, SslProvider.JDK)
                    .protocols(protocols)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("this JVM does not support " + protocols, e);
        }
    }
}
