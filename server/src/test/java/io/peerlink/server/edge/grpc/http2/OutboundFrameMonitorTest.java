package io.peerlink.server.edge.grpc.http2;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.peerlink.server.edge.CallRefusalReason;
import io.peerlink.server.edge.ConnectionCloseReason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies that outbound frames reveal why gRPC refused a call or a connection, however the frames are split. */
final class OutboundFrameMonitorTest {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int PROTOCOL_ERROR = 1;
    private static final int REFUSED_STREAM = 7;
    private static final int CANCEL = 8;
    private static final int ENHANCE_YOUR_CALM = 11;

    private final List<Enum<?>> reported = new ArrayList<>();
    private final OutboundFrameMonitor frames = new OutboundFrameMonitor(reported::add, reported::add);
    private final ByteBuf sent = Unpooled.buffer();

    private OutboundFrameMonitorTest goAway(int lastStream, int code, String reason) {
        sent.writeMedium(8 + reason.length()).writeByte(GOAWAY).writeByte(0).writeInt(0);
        sent.writeInt(lastStream).writeInt(code).writeCharSequence(reason, StandardCharsets.US_ASCII);
        return this;
    }

    private OutboundFrameMonitorTest frame(int type, int stream, int... payload) {
        sent.writeMedium(4 * payload.length).writeByte(type).writeByte(0).writeInt(stream);
        for (int number : payload) {
            sent.writeInt(number);
        }
        return this;
    }

    private List<Enum<?>> read(int piece) {
        while (sent.isReadable()) {
            frames.read(sent.readSlice(Math.min(piece, sent.readableBytes())));
        }
        return reported;
    }

    @Test
    void reportsOnlyRefusalsAndForcedCloses() {
        for (int piece : List.of(1, 7, 1_000)) {
            reported.clear();
            frame(SETTINGS, 0)
                    .frame(HEADERS, 1, 7, 7, 7)
                    .frame(DATA, 1, RST_STREAM << 24, GOAWAY << 24, ENHANCE_YOUR_CALM)
                    .frame(RST_STREAM, 1, CANCEL)
                    .frame(RST_STREAM, 3, REFUSED_STREAM)
                    .frame(RST_STREAM, 5, PROTOCOL_ERROR)
                    .frame(HEADERS, 7, 431)
                    .frame(RST_STREAM, 7, PROTOCOL_ERROR)
                    .frame(GOAWAY, 0, Integer.MAX_VALUE, 0, 1, 2)
                    .frame(GOAWAY, 0, 7, ENHANCE_YOUR_CALM, 1, 2)
                    .frame(GOAWAY, 0, 7, PROTOCOL_ERROR)
                    .goAway(Integer.MAX_VALUE, 0, "max_idle")
                    .goAway(7, 0, "max_idle")
                    .goAway(Integer.MAX_VALUE, 0, "max_age")
                    .goAway(Integer.MAX_VALUE, 0, "app_requested")
                    .goAway(7, ENHANCE_YOUR_CALM, "too_many_rststreams")
                    .goAway(7, ENHANCE_YOUR_CALM, "too_many_pings")
                    .goAway(7, ENHANCE_YOUR_CALM, "Number of small consecutive continuations frames 11")
                    .goAway(7, ENHANCE_YOUR_CALM, "");

            assertThat(read(piece))
                    .as("in pieces of %d", piece)
                    .containsExactly(
                            CallRefusalReason.TOO_MANY,
                            CallRefusalReason.HEADERS_TOO_LARGE,
                            ConnectionCloseReason.ENHANCE_YOUR_CALM,
                            ConnectionCloseReason.PROTOCOL_ERROR,
                            ConnectionCloseReason.IDLE,
                            ConnectionCloseReason.AGE,
                            ConnectionCloseReason.RESETS,
                            ConnectionCloseReason.PINGS,
                            ConnectionCloseReason.HEADER_PIECES,
                            ConnectionCloseReason.ENHANCE_YOUR_CALM);
        }
    }
}
