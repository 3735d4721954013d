package io.peerlink.server.edge.grpc.http2;

import io.netty.buffer.ByteBuf;
import io.peerlink.server.edge.CallRefusalReason;
import io.peerlink.server.edge.ConnectionCloseReason;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Watches one connection's outbound HTTP/2 frames to report rejected calls and closed connections.
 *
 * <p>gRPC enforces its own HTTP/2 limits and has no callback for them, so this class reads the RST_STREAM and GOAWAY
 * frames (RFC 9113, sections 6.4 and 6.8). It buffers only the start of a frame. Runs on the connection's event loop.
 */
final class OutboundFrameMonitor {
    private static final int HEADER_BYTES = 9;
    private static final int CODE_BYTES = 4;
    /** Frame types. */
    private static final int HEADERS = 1;

    private static final int RST_STREAM = 3;
    private static final int GOAWAY = 7;
    /** Error codes from RFC 9113, section 7. */
    private static final int PROTOCOL_ERROR = 1;

    private static final int REFUSED_STREAM = 7;
    private static final int ENHANCE_YOUR_CALM = 11;
    /** The prefix of gRPC's GOAWAY debug data that suffices to distinguish the reasons. */
    private static final int REASON_BYTES = 10;

    private final Consumer<ConnectionCloseReason> onEnd;
    private final Consumer<CallRefusalReason> onRefusal;
    private final byte[] start = new byte[HEADER_BYTES + 2 * CODE_BYTES + REASON_BYTES];
    private int started;
    private int wanted = HEADER_BYTES;
    private int toSkip;
    private int answeredStream;

    /**
     * Creates the monitor of one connection.
     *
     * @param onEnd receives the reason why the connection is closed
     * @param onRefusal receives the reason why a call is refused
     */
    OutboundFrameMonitor(Consumer<ConnectionCloseReason> onEnd, Consumer<CallRefusalReason> onRefusal) {
        this.onEnd = onEnd;
        this.onRefusal = onRefusal;
    }

    /** Parses the next outbound bytes without consuming them. Frames may be split at any point. */
    void read(ByteBuf bytes) {
        int at = bytes.readerIndex();
        int end = bytes.writerIndex();
        while (at < end) {
            if (toSkip > 0) {
                int skipped = Math.min(toSkip, end - at);
                toSkip -= skipped;
                at += skipped;
                continue;
            }
            start[started++] = bytes.getByte(at++);
            if (started == HEADER_BYTES) {
                wanted = HEADER_BYTES + Math.min(number(0) >>> 8, bytesOfInterest(start[3]));
            }
            if (started == wanted) {
                toSkip = (number(0) >>> 8) - (wanted - HEADER_BYTES);
                onFrame(start[3], number(5));
                started = 0;
                wanted = HEADER_BYTES;
            }
        }
    }

    /** Returns how many payload bytes to buffer: up to the error code and, for GOAWAY, the start of the debug data. */
    private static int bytesOfInterest(int type) {
        return switch (type) {
            case RST_STREAM -> CODE_BYTES;
            case GOAWAY -> 2 * CODE_BYTES + REASON_BYTES;
            default -> 0;
        };
    }

    private void onFrame(int type, int stream) {
        switch (type) {
            case HEADERS -> answeredStream = stream;
            case RST_STREAM -> callReset(stream, number(HEADER_BYTES));
            case GOAWAY -> connectionEnded(number(HEADER_BYTES + CODE_BYTES));
            default -> {}
        }
    }

    private void callReset(int stream, int code) {
        if (code == REFUSED_STREAM) {
            onRefusal.accept(CallRefusalReason.TOO_MANY);
        } else if (code == PROTOCOL_ERROR && stream == answeredStream) {
            // Netty sends a response (431) before the reset only if the call's headers are too large.
            onRefusal.accept(CallRefusalReason.HEADERS_TOO_LARGE);
        }
    }

    private void connectionEnded(int code) {
        if (code == ENHANCE_YOUR_CALM) {
            onEnd.accept(
                    switch (reason()) {
                        case "too_many_r" -> ConnectionCloseReason.RESETS;
                        case "too_many_p" -> ConnectionCloseReason.PINGS;
                        case "Number of " -> ConnectionCloseReason.HEADER_PIECES;
                        default -> ConnectionCloseReason.ENHANCE_YOUR_CALM;
                    });
        } else if (code == PROTOCOL_ERROR) {
            onEnd.accept(ConnectionCloseReason.PROTOCOL_ERROR);
        } else if (number(HEADER_BYTES) == Integer.MAX_VALUE) {
            // This is the first GOAWAY of a graceful shutdown. The second one carries the last stream id.
            switch (reason()) {
                case "max_idle" -> onEnd.accept(ConnectionCloseReason.IDLE);
                case "max_age" -> onEnd.accept(ConnectionCloseReason.AGE);
                default -> {}
            }
        }
    }

    private String reason() {
        int from = HEADER_BYTES + 2 * CODE_BYTES;
        return new String(start, from, Math.max(0, started - from), StandardCharsets.US_ASCII);
    }

    private int number(int at) {
        return (start[at] & 0xff) << 24
                | (start[at + 1] & 0xff) << 16
                | (start[at + 2] & 0xff) << 8
                | (start[at + 3] & 0xff);
    }
}
