package io.peerlink.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ClientCall;
import io.grpc.netty.shaded.io.netty.channel.DefaultEventLoop;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Deliveries;
import io.peerlink.protocol.v1.RouterFrame;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionTest {
    private final List<Long> handled = new CopyOnWriteArrayList<>();
    private final List<ErrorCode> ends = new CopyOnWriteArrayList<>();

    /** Processing the next frame would advance the cursor past messages that were never handled. */
    @Test
    void stopsDeliveringFramesAfterOneFails() throws Exception {
        Wire wire = new Wire();
        DefaultEventLoop loop = new DefaultEventLoop();
        Connection connection = new Connection(
                wire.authority(),
                new SessionThread(loop),
                new NoMemoryForTheSecond(),
                new Platform(System::nanoTime, InstantSource.system(), peer -> loop, address -> wire, () -> 0.5));
        connection.open(ClientFrame.getDefaultInstance());
        ClientCall.Listener<Object> router = Objects.requireNonNull(wire.calls.get(0).listener);

        for (long upTo = 1; upTo <= 3; upTo++) {
            router.onMessage(RouterFrame.newBuilder()
                    .setDeliveries(Deliveries.newBuilder().setUpToInboxSequence(upTo))
                    .build());
        }

        loop.shutdownGracefully(0, 20, TimeUnit.SECONDS).sync();
        assertThat(handled).containsExactly(1L);
        assertThat(ends).containsExactly(ErrorCode.INTERNAL);
        assertThat(wire.calls.get(0).cancelled).isTrue();
    }

    private final class NoMemoryForTheSecond implements Connection.Events {
        @Override
        public void onFrame(Connection connection, RouterFrame frame) {
            if (frame.getDeliveries().getUpToInboxSequence() == 2) {
                throw new OutOfMemoryError("on purpose");
            }
            handled.add(frame.getDeliveries().getUpToInboxSequence());
        }

        @Override
        public void onReady(Connection connection) {}

        @Override
        public void onEnd(Connection connection, PeerLinkException why) {
            ends.add(why.code());
        }
    }
}
