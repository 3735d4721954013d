package io.peerlink.server.edge.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the memory charged for complete but unread requests. Buffers have 1,000 bytes, and messages have 7 including the prefix. */
final class InboundBufferTrackerTest {
    private static final int CALL = 8 * 1024;
    private static final int PIECE = 512;
    private static final int CAPACITY = 1_000;
    private static final int BUFFER = CAPACITY + 64;
    private static final int MESSAGE = 7;

    private final Map<Integer, Integer> unread = new HashMap<>();
    private final InboundBufferTracker requests =
            new InboundBufferTracker(System::nanoTime, stream -> unread.getOrDefault(stream, 0));

    /** Sends messages in one buffer, each in its own frame. */
    private void send(int stream, int messages) {
        requests.buffer(CAPACITY);
        for (int i = 0; i < messages; i++) {
            ByteBuf message = Unpooled.buffer().writeByte(0).writeInt(2).writeShort(i);
            requests.dataFrame(stream);
            requests.data(message, 0, MESSAGE, true);
        }
    }

    private void isRead(int stream, int unreadMessages) {
        unread.put(stream, unreadMessages * MESSAGE);
        requests.settle();
    }

    @Test
    void unreadRequestsAreChargedByRetainedMemory() {
        requests.headers(1);
        send(1, 10);
        isRead(1, 10);
        assertThat(requests.held()).isEqualTo(CALL + BUFFER + 10 * PIECE);

        send(1, 1);
        isRead(1, 11);
        assertThat(requests.held()).isEqualTo(CALL + 2 * BUFFER + 11 * PIECE);

        isRead(1, 5);
        assertThat(requests.held()).as("its buffer is kept").isEqualTo(2 * BUFFER + 11 * PIECE);
        isRead(1, 1);
        assertThat(requests.held()).isEqualTo(BUFFER + PIECE);
        isRead(1, 0);
        assertThat(requests.held()).isZero();
        assertThat(requests.sinceNanos()).isZero();
    }

    @Test
    void callWithUnreadDataPinsItsBuffer() {
        requests.headers(1);
        requests.headers(3);
        requests.buffer(CAPACITY);
        ByteBuf empty = Unpooled.buffer().writeZero(5);
        requests.dataFrame(1);
        requests.data(empty, 0, 5, true);
        requests.dataFrame(3);
        requests.data(empty, 0, 5, true);
        unread.put(3, 5);
        requests.settle();

        assertThat(requests.held()).isEqualTo(CALL + BUFFER + PIECE);
    }

    @Test
    void endedCallReleasesPartialRequests() {
        requests.headers(1);
        send(1, 3);
        requests.buffer(CAPACITY);
        requests.dataFrame(1);
        requests.data(Unpooled.buffer().writeZero(4), 0, 4, false);
        isRead(1, 0);
        assertThat(requests.held()).as("half a prefix").isEqualTo(BUFFER + PIECE);

        unread.put(1, -1);
        requests.settle();
        assertThat(requests.held()).isZero();
        assertThat(requests.calls()).isZero();
    }

    @Test
    void endedCallsAreSweptWithoutNotification() {
        for (int call = 1; call < 2_000; call += 2) {
            requests.headers(call);
            send(call, 1);
            isRead(call, 0);
            unread.put(call, -1);
        }
        assertThat(requests.calls()).isLessThan(500);
    }
}
