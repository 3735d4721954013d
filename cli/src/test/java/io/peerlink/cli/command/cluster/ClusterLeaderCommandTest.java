package io.peerlink.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.peerlink.cli.PeerLinkCli;
import io.peerlink.protocol.v1.ClusterGrpc;
import io.peerlink.protocol.v1.GetLeaderRequest;
import io.peerlink.protocol.v1.GetLeaderResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ClusterLeaderCommandTest {
    /** Scripts use the line as a router id. */
    @Test
    void neutralisesControlCharactersInTheRouterId() throws IOException {
        Server router = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Leader("n1\nn2\u001b[2J"))
                .build()
                .start();
        try {
            // In tests, standard output also contains log lines.
            assertThat(outputOf("cluster", "leader", "--servers", "127.0.0.1:" + router.getPort())
                            .lines())
                    .contains("n1␊n2␛[2J");
            assertThat(outputOf("cluster", "leader", "--output", "json", "--servers", "127.0.0.1:" + router.getPort())
                            .lines())
                    .contains("{\"leader\":\"n1\\nn2\\u001b[2J\"}");
        } finally {
            router.shutdownNow();
        }
    }

    private static String outputOf(String... arguments) {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            assertThat(PeerLinkCli.execute(arguments)).isZero();
        } finally {
            System.setOut(console);
        }
        return output.toString(StandardCharsets.UTF_8);
    }

    private static final class Leader extends ClusterGrpc.ClusterImplBase {
        private final String id;

        Leader(String id) {
            this.id = id;
        }

        @Override
        public void getLeader(GetLeaderRequest request, StreamObserver<GetLeaderResponse> answer) {
            answer.onNext(GetLeaderResponse.newBuilder()
                    .setRouterId(id)
                    .setReady(true)
                    .build());
            answer.onCompleted();
        }
    }
}
