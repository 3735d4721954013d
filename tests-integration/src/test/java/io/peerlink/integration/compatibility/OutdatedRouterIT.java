package io.peerlink.integration.compatibility;

import static io.peerlink.testing.Timeouts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.integration.support.Distribution;
import io.peerlink.integration.support.RouterProcesses;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.IntroduceRequest;
import io.peerlink.protocol.v1.IntroduceResponse;
import io.peerlink.server.config.ServerConfig.HostPort;
import io.peerlink.statemachine.Formats;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A router does not run beside one that is too old for a rolling upgrade. */
@Tag("parallel")
@Tag("extended")
@RouterProcesses(1)
final class OutdatedRouterIT {
    private static final int NOT_WELCOME = 4;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRouterExitsAndNamesTheOfflineUpgrade(boolean hasData) throws IOException {
        if (hasData) {
            Archive.unpack(Baseline.last(Baseline.UNRAISED_DATA), directory);
        }
        try (LocalCluster cluster = UnraisedFixture.cluster(Distribution.home(), directory, 3, "")) {
            Server outdated = playVersion07(cluster.router("n3"));
            try {
                LocalRouter router = cluster.router("n1");
                router.start();

                await().atMost(PATIENCE).until(() -> !router.isRunning());
                assertThat(router.exitStatus()).isEqualTo(NOT_WELCOME);
                assertThat(router.log())
                        .content()
                        .contains("n3 runs a version older than 0.8.0")
                        .contains("stop all routers, install this version on each, and start them");
            } finally {
                outdated.shutdownNow();
            }
        }
    }

    /** Answers introductions at the router's client address, and reports the log format of version 0.7.0. */
    private static Server playVersion07(LocalRouter router) throws IOException {
        HostPort address = HostPort.of(router.clientAddress());
        return NettyServerBuilder.forAddress(new InetSocketAddress(address.host(), address.port()))
                .addService(new ClusterGrpc.ClusterImplBase() {
                    @Override
                    public void introduce(IntroduceRequest request, StreamObserver<IntroduceResponse> response) {
                        response.onNext(IntroduceResponse.newBuilder()
                                .setSelf(request.getSelf().toBuilder()
                                        .setRouterId(router.id())
                                        .setRaftId(router.id())
                                        .setIncarnation("outdated")
                                        .setClientAddress(router.clientAddress())
                                        .setRaftAddress(router.raftAddress()))
                                .setMember(true)
                                .setClockMs(System.currentTimeMillis())
                                .setSupportedFormat(Formats.VERSION_0_7)
                                .build());
                        response.onCompleted();
                    }
                })
                .build()
                .start();
    }
}
