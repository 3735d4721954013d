package io.peerlink.server.edge.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the frame-by-frame accounting of partial requests, and the choice of connections to evict. */
final class InboundBufferLimiterTest {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int PADDED = 8;
    private static final int CALL = 8 * 1024;
    private static final int PIECE = 512 + 64;
    private static final int HEADER = 9;
    private static final int PREFIX = 5;
    private static final int CALLS_MAX = 1_500;

    private final InboundBufferLimiter limiter = new InboundBufferLimiter(800_000);
    private final List<String> evicted = new ArrayList<>();

    /** A connection with a guard. */
    private final class Client {
        private final EmbeddedChannel channel;

        private Client(String name, Optional<String> peer) {
            InboundBufferLimiter.Connection holding = limiter.open(() -> peer, bytes -> evicted.add(name));
            channel = new EmbeddedChannel(new FrameGuard.Entry(new FrameGuard(
                    Optional.empty(),
                    CALLS_MAX,
                    () -> 0,
                    holding,
                    () -> evicted.add(name + " floods"),
                    new OutboundFrameMonitor(why -> {}, why -> {}))));
            channel.closeFuture().addListener(closed -> holding.close());
            channel.writeInbound(Unpooled.wrappedBuffer(new byte[24]));
        }

        private Client frame(int type, int flags, int stream, byte... payload) {
            channel.writeInbound(Unpooled.buffer(HEADER + payload.length)
                    .writeMedium(payload.length)
                    .writeByte(type)
                    .writeByte(flags)
                    .writeInt(stream)
                    .writeBytes(payload));
            return this;
        }

        private Client call(int stream) {
            return frame(HEADERS, 0, stream, new byte[30]);
        }

        /** Sends the length prefix of a message of this size. */
        private Client begin(int stream, int bytes) {
            ByteBuf prefix = Unpooled.buffer().writeByte(0).writeInt(bytes);
            byte[] payload = new byte[5];
            prefix.readBytes(payload);
            return frame(DATA, 0, stream, payload);
        }
    }

    private Client unattached(String name) {
        return new Client(name, Optional.empty());
    }

    /** Returns the bytes charged for a frame that arrives in its own buffer. */
    private static int kept(int payload) {
        return PIECE + HEADER + payload;
    }

    @Test
    void requestIsChargedUntilComplete() {
        Client client = unattached("a").call(1);
        assertThat(limiter.held()).isEqualTo(CALL);

        client.begin(1, 1_000).frame(DATA, 0, 1, new byte[600]);
        assertThat(limiter.held()).isEqualTo(CALL + kept(PREFIX) + kept(600));

        client.frame(DATA, 0, 1, new byte[400]);
        assertThat(limiter.held()).isZero();
    }

    @Test
    void callOverheadIsChargedOnlyForFirstRequest() {
        Client client = unattached("a").call(1).begin(1, 1).frame(DATA, 0, 1, new byte[] {7});
        assertThat(limiter.held()).isZero();

        // Send one complete message and the first two bytes of the next.
        client.begin(1, 10).frame(DATA, 0, 1, new byte[10]).frame(DATA, 0, 1, (byte) 0, (byte) 0);
        assertThat(limiter.held()).isEqualTo(kept(2));

        client.frame(DATA, 0, 1, (byte) 0, (byte) 0, (byte) 0);
        assertThat(limiter.held()).as("an empty message").isZero();
    }

    @Test
    void tracksSeveralMessagesInOneFragmentedFrame() {
        Client client = unattached("a").call(1);
        ByteBuf data = Unpooled.buffer();
        for (int i = 0; i < 20; i++) {
            data.writeByte(0).writeInt(i).writeZero(i);
        }
        ByteBuf all = Unpooled.buffer()
                .writeMedium(data.readableBytes())
                .writeByte(DATA)
                .writeByte(0)
                .writeInt(1)
                .writeBytes(data);
        assertThat(limiter.held()).isEqualTo(CALL);
        while (all.isReadable()) {
            client.channel.writeInbound(all.readRetainedSlice(1));
        }
        assertThat(limiter.held()).isZero();
        client.begin(1, 1);
        assertThat(limiter.held()).as("message boundaries are still tracked").isEqualTo(kept(PREFIX));
    }

    @Test
    void paddedDataStaysCharged() {
        Client client = unattached("a").call(1).begin(1, 2);
        client.frame(DATA, PADDED, 1, (byte) 0, (byte) 1, (byte) 2);

        assertThat(limiter.held()).isGreaterThan(CALL);
    }

    @Test
    void evictsUnattachedConnectionWithOldestRequestFirst() {
        Client first = unattached("first").call(1);
        Client second = unattached("second").call(1);
        first.begin(1, 10).frame(DATA, 0, 1, new byte[10]).begin(1, 200_000);

        second.begin(1, 190_000).frame(DATA, 0, 1, new byte[95_000]);
        assertThat(evicted).as("its request began before that of the first").containsExactly("second");
        assertThat(limiter.held()).isLessThan(CALL + 1_000);

        first.frame(DATA, 0, 1, new byte[101_000]);
        assertThat(evicted).containsExactly("second", "first");
    }

    @Test
    void evictsConnectionsOfPeerThatHoldsMostMemory() {
        Client honest = new Client("honest", Optional.of("alice")).call(1);
        honest.begin(1, 300_000).frame(DATA, 0, 1, new byte[250_000]);
        List<Client> many = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            many.add(new Client("many " + i, Optional.of("mallory")).call(1).begin(1, 200_000));
        }
        new Client("idle", Optional.of("mallory")).call(1).begin(1, 0);
        Client unattached = unattached("anonymous").call(1);
        many.forEach(client -> client.frame(DATA, 0, 1, new byte[90_000]));
        assertThat(evicted).as("within the limit").isEmpty();

        honest.frame(DATA, 0, 1, new byte[40_000]);

        assertThat(evicted).containsExactlyInAnyOrder("many 0", "many 1", "many 2", "many 3", "many 4");
        unattached.begin(1, 10);
        assertThat(limiter.held()).isBetween(300_000L, 320_000L);
    }

    @Test
    void closedConnectionReleasesItsMemory() {
        Client client = unattached("a").call(1);
        client.channel.close();

        assertThat(limiter.held()).isZero();
    }

    @Test
    void tooManyOpenCallsCloseTheConnection() {
        Client client = unattached("a");
        for (int i = 0; i < CALLS_MAX; i++) {
            client.call(2 * i + 1).begin(2 * i + 1, 0);
        }
        assertThat(client.channel.isOpen()).isTrue();
        client.call(2 * CALLS_MAX + 1);

        assertThat(client.channel.isOpen()).isFalse();
        assertThat(evicted).containsExactly("a floods");
    }
}
