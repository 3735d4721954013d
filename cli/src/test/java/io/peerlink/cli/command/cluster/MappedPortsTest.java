package io.peerlink.cli.command.cluster;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.peerlink.cli.PeerLinkCli;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetLeaderResponse;
import io.peerlink.protocol.v1.GetRouterRequest;
import io.peerlink.protocol.v1.GetRouterResponse;
import io.peerlink.protocol.v1.RouterAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Behind port mappings, the leader's advertised address leads elsewhere. The address that the user gave wins. */
final class MappedPortsTest {

    private final Router advertised = new Router("unrelated", true);
    private final Router follower = new Router("n1", false);
    private final Router leader = new Router("n2", true);

    MappedPortsTest() throws IOException {}

    @AfterEach
    void stop() {
        List.of(advertised, follower, leader).forEach(router -> router.server.shutdownNow());
    }

    @Test
    void administrationUsesTheGivenAddressOfTheLeader() {
        ClusterAdmin admin = new ClusterAdmin(List.of(follower.address(), leader.address()), PATIENCE);

        assertThat(admin.leaderAddress()).isEqualTo(leader.address());
    }

    @Test
    void administrationWaitsForAGivenLeaderThatIsNotReadyYet() {
        leader.callsUntilReady = 2;
        ClusterAdmin admin = new ClusterAdmin(List.of(follower.address(), leader.address()), PATIENCE);

        assertThat(admin.leaderAddress()).isEqualTo(leader.address());
    }

    @Test
    void theAdvertisedAddressIsUsedWhenTheLeaderWasNotGiven() {
        assertThat(new ClusterAdmin(List.of(follower.address()), PATIENCE).leaderAddress())
                .isEqualTo(advertised.address());
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "leader", "status"})
    void commandsDoNotCallTheAdvertisedAddress(String command) {
        int status = PeerLinkCli.execute("cluster", command, "--servers", follower.address() + "," + leader.address());

        assertThat(status).isZero();
        assertThat(advertised.calls).hasValue(0);
    }

    private final class Router extends ClusterGrpc.ClusterImplBase {
        private final String id;
        private final boolean leads;
        private final Server server;
        private final AtomicInteger calls = new AtomicInteger();
        private volatile int callsUntilReady;

        Router(String id, boolean leads) throws IOException {
            this.id = id;
            this.leads = leads;
            this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(this)
                    .build()
                    .start();
        }

        String address() {
            return "127.0.0.1:" + server.getPort();
        }

        @Override
        public void getLeader(GetLeaderRequest request, StreamObserver<GetLeaderResponse> answer) {
            answer.onNext(GetLeaderResponse.newBuilder()
                    .setRouterId(id)
                    .setReady(calls.incrementAndGet() > callsUntilReady && leads)
                    .setLeaderId("n2")
                    .setLeaderAddress(advertised.address())
                    .build());
            answer.onCompleted();
        }

        @Override
        public void getRouter(GetRouterRequest request, StreamObserver<GetRouterResponse> answer) {
            calls.incrementAndGet();
            answer.onNext(GetRouterResponse.newBuilder()
                    .setRouterId(id)
                    .setReady(leads)
                    .addRouters(RouterAddress.newBuilder().setRouterId("n2").setClientAddress(advertised.address()))
                    .build());
            answer.onCompleted();
        }
    }
}
