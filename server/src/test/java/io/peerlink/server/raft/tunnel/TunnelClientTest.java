package io.peerlink.server.raft.tunnel;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.server.raft.RouterStatus.Member;
import io.peerlink.server.raft.Stubs;
import io.peerlink.server.raft.transport.TargetIdInterceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;

final class TunnelClientTest {
    private final AtomicInteger connections = new AtomicInteger();

    /** A new connection looks the name up again, and so finds the router once DNS is correct. */
    @Test
    void aConnectionToTheWrongRouterCarriesNothingAndIsReplaced() throws IOException {
        Server server = start("n1");
        String address = "127.0.0.1:" + server.getPort();
        try (TunnelClient client = new TunnelClient(null, Stubs.history("n9", 100))) {
            assertThat(end(client, new Member("n2", "", address))).isEqualTo(Tunnel.End.UNSENT);
            assertThat(end(client, new Member("n1", "", address))).isEqualTo(Tunnel.End.COMPLETED);
            assertThat(end(client, new Member("n1", "", address))).isEqualTo(Tunnel.End.COMPLETED);
            assertThat(connections).hasValue(2);
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void aTunnelFromAnotherHistoryCarriesNothing() throws IOException {
        Server server = start("n1");
        try (TunnelClient client = new TunnelClient(null, Stubs.history("n9", 200))) {
            assertThat(end(client, new Member("n1", "", "127.0.0.1:" + server.getPort())))
                    .isEqualTo(Tunnel.End.UNSENT);
        } finally {
            server.shutdownNow();
        }
    }

    private Server start(String raftId) throws IOException {
        TunnelService service = new TunnelService();
        service.accept(tunnel -> {
            tunnel.finish();
            return new Ending(new CompletableFuture<>());
        });
        return service.addTo(NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .intercept(new TargetIdInterceptor(raftId, Stubs.history(raftId, 100), sender -> true))
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        connections.incrementAndGet();
                        return attributes;
                    }
                })
                .build()
                .start();
    }

    private static Tunnel.End end(TunnelClient client, Member router) {
        CompletableFuture<Tunnel.End> end = new CompletableFuture<>();
        client.open(router, new byte[1], new Ending(end));
        return end.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    private record Ending(CompletableFuture<Tunnel.End> result) implements Tunnel.Listener {
        @Override
        public void onMessage(byte[] message) {}

        @Override
        public void onEnd(Tunnel.End end) {
            result.complete(end);
        }
    }
}
