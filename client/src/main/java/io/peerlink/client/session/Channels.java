package io.peerlink.client.session;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.peerlink.client.RouterTrust;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;

/** Creates gRPC channels to routers. Thread-safe. */
public final class Channels {
    private static final int FLOW_CONTROL_WINDOW_BYTES = 1 << 20;
    private static final int INITIAL_WINDOW_BYTES = 64 << 10;
    private static final int INBOUND_BYTES_MAX = 8 << 20;
    /** The keepalive interval. It is gRPC's minimum, and above the minimum that routers permit. */
    private static final long SILENCE_SECONDS = 10;

    /** Returns the TLS context for an address, or empty for plaintext. */
    private final Function<String, Optional<SslContext>> ssl;

    private final TlsProbe.Throttle probeThrottle = new TlsProbe.Throttle();

    public Channels(RouterTrust trust) {
        this.ssl = contexts(trust);
    }

    private static Function<String, Optional<SslContext>> contexts(RouterTrust trust) {
        if (trust instanceof RouterTrust.Authorities authorities) {
            Optional<SslContext> same = Optional.of(context(tls -> tls.trustManager(authorities.certificates())));
            return address -> same;
        }
        if (trust instanceof RouterTrust.FirstSight first) {
            return address ->
                    Optional.of(context(tls -> tls.trustManager(new TofuTrustManager(first.known(), address))));
        }
        return address -> Optional.empty();
    }

    /** Builds a context with the JDK's TLS provider, which the routers use too. */
    private static SslContext context(UnaryOperator<SslContextBuilder> trusting) {
        try {
            return trusting.apply(GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK))
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot initialise TLS in this JDK", e);
        }
    }

    /** Like {@link #open(String, EventLoop)}, on the next shared event loop. */
    public ManagedChannel open(String address) {
        return open(address, NetworkLoops.next());
    }

    /**
     * Opens a channel that connects on first use. Its callbacks run on {@code loop} and must not block. This takes a fifth of the CPU time
     * of gRPC's default executor.
     *
     * @param address host:port
     */
    ManagedChannel open(String address, EventLoop loop) {
        return new RouterChannel(activity -> builder(address)
                .eventLoopGroup(loop)
                .channelFactory(() -> NetworkLoops.newChannel(activity))
                .build());
    }

    /**
     * Opens a channel on gRPC's own threads for long-running calls. Keepalive pings detect an unresponsive router, and the call then fails
     * with UNAVAILABLE.
     */
    public ManagedChannel openWatched(String address) {
        // The window grows with the link's speed. A fixed one would queue minutes of data in front of the router's
        // pings.
        return builder(address)
                .initialFlowControlWindow(INITIAL_WINDOW_BYTES)
                .keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(SILENCE_SECONDS, TimeUnit.SECONDS)
                .build();
    }

    private NettyChannelBuilder builder(String address) {
        Endpoint endpoint = Endpoint.of(address);
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port())
                .directExecutor()
                .disableRetry()
                .flowControlWindow(FLOW_CONTROL_WINDOW_BYTES)
                .maxInboundMessageSize(INBOUND_BYTES_MAX);
        Optional<SslContext> tls = ssl.apply(address);
        return tls.isPresent()
                ? builder.sslContext(tls.get())
                : builder.usePlaintext().intercept(new TlsProbe(endpoint.host(), endpoint.port(), probeThrottle));
    }
}
