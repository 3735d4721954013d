package io.peerlink.benchmarks.contention;

import io.grpc.Attributes;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The address and trust with which raw clients reach a router.
 *
 * @param address host:port
 * @param authority the router's CA certificate; empty without TLS
 */
record Route(String address, Optional<Path> authority) {
    /**
     * A separate source address, so that attackers do not consume the per-address limits of the other peers. Linux routes all of 127/8 to
     * loopback.
     */
    private static final String ELSEWHERE = "127.0.0.2";

    /** Returns a builder for one lazily opened connection. Its callbacks run on the network thread. */
    NettyChannelBuilder channel() {
        return NettyChannelBuilder.forTarget(address, credentials()).directExecutor();
    }

    /** Like {@link #channel}, from another loopback address. */
    NettyChannelBuilder channelFromElsewhere() {
        return channel().localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
            @Override
            public @Nullable SocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                return new InetSocketAddress(ELSEWHERE, 0);
            }
        });
    }

    private ChannelCredentials credentials() {
        if (authority.isEmpty()) {
            return InsecureChannelCredentials.create();
        }
        try {
            return TlsChannelCredentials.newBuilder()
                    .trustManager(authority.get().toFile())
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + authority.get(), e);
        }
    }
}
