package io.peerlink.server.edge.grpc.http2;

import io.github.bucket4j.Bucket;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Stream;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads along what one connection brings, behind TLS. Counts the HTTP/2 frames that carry nothing and cost their sender next to
 * nothing: settings, window updates, priorities, pings, data of 0 bytes, kinds that nobody knows. gRPC bounds what it owes in answer to
 * them, but not how many it takes. A connection that goes beyond its bucket is closed. And says what memory the connection's requests
 * take until they are whole and read ({@link InboundBufferTracker}), and its calls beside the first while they last, and shows
 * {@link OutboundFrameMonitor} the answers. On the connection's event loop; keeps no more than a frame's header and that.
 */
final class FrameGuard extends ChannelDuplexHandler {
    private static final int PREFACE_BYTES = 24;
    private static final int HEADER_BYTES = 9;
    /** RFC 9113, section 6: kinds of frames, and flags. */
    private static final int DATA = 0;

    private static final int HEADERS = 1;
    private static final int CONTINUATION = 9;
    private static final int END_STREAM = 1;
    private static final int PADDED = 8;

    /** Data frames with less cost as much as one without, but clients may confirm each message in one of their own. */
    private static final int SMALL_BYTES = 16;

    private static final int SMALL_FOR_ONE = 8;

    /** What gRPC keeps of a call while it lasts, generously: with 85,000 that proved no key a heap held 230 MB. */
    private static final int CALL_BYTES = 4 * 1024;

    private final Optional<Bucket> bucket;
    private final int callsMax;
    private final InboundBufferTracker requests = new InboundBufferTracker(System::nanoTime, this::unreadBytes);
    private final InboundBufferLimiter.Connection bufferAccount;
    private final Runnable onFlood;
    private final OutboundFrameMonitor outboundFrames;
    private final byte[] header = new byte[HEADER_BYTES];
    private int headerBytes;
    private int toSkip = PREFACE_BYTES;
    private int dataToCome;
    private int smallFrames;
    private boolean passingOn;
    private boolean begun;
    private boolean closed;
    /** Since when it has more than one call; 0: it has not. */
    private long severalSinceNanos;

    private @Nullable ChannelHandlerContext context;
    private @Nullable Http2ConnectionHandler http2;

    /**
     * A guard for one connection.
     *
     * @param bucket of frames that carry nothing; empty: no limit
     * @param callsMax at once; beyond, the connection is closed
     * @param bufferAccount hears what is kept of requests
     * @param onFlood hears of it if the connection is closed for what it brings
     * @param outboundFrames sees what the connection is answered
     */
    FrameGuard(
            Optional<Bucket> bucket,
            int callsMax,
            InboundBufferLimiter.Connection bufferAccount,
            Runnable onFlood,
            OutboundFrameMonitor outboundFrames) {
        this.bucket = bucket;
        this.callsMax = callsMax;
        this.bufferAccount = bufferAccount;
        this.onFlood = onFlood;
        this.outboundFrames = outboundFrames;
    }

    /** Stands in front of everything until the first bytes come: then it is known whether there is TLS to stand behind. */
    static final class Entry extends ChannelInboundHandlerAdapter {
        private final FrameGuard guard;

        Entry(FrameGuard guard) {
            this.guard = guard;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ChannelHandlerContext tls = context.pipeline().context(SslHandler.class);
            context.pipeline().addAfter(tls == null ? context.name() : tls.name(), null, guard);
            context.pipeline().remove(this);
            context.fireChannelRead(message);
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (closed) {
            ReferenceCountUtil.release(message);
            return;
        }
        int hollow = message instanceof ByteBuf bytes ? hollowFrames(bytes) : 0;
        boolean within = hollow == 0 || bucket.isEmpty() || bucket.get().tryConsume(hollow);
        if (within && requests.calls() <= callsMax) {
            passingOn = true;
            context.fireChannelRead(message);
            passingOn = false;
            settle();
            return;
        }
        closed = true;
        ReferenceCountUtil.release(message);
        onFlood.run();
        context.close();
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            outboundFrames.read(bytes);
        }
        context.write(message, promise);
    }

    /** Whether a first frame of HTTP/2 has come. */
    boolean hasBegun() {
        return begun;
    }

    /** gRPC flushes whenever it has read something, also if nothing comes and nothing goes. */
    @Override
    public void flush(ChannelHandlerContext context) {
        // May let gRPC read what was waiting.
        context.flush();
        // While bytes are passed on, gRPC knows less of them than is counted.
        if (!passingOn) {
            settle();
        }
    }

    private void settle() {
        if (requests.held() > 0) {
            requests.settle();
        }
        Http2Connection connection = connection();
        // Any client needs one.
        int further = connection == null ? 0 : Math.max(0, connection.numActiveStreams() - 1);
        if (further == 0) {
            severalSinceNanos = 0;
            bufferAccount.holds(requests.held(), requests.held() == 0 ? 0 : requests.sinceNanos());
        } else {
            severalSinceNanos = severalSinceNanos == 0 ? System.nanoTime() : severalSinceNanos;
            bufferAccount.holds(requests.held() + (long) further * CALL_BYTES, severalSinceNanos);
        }
    }

    private @Nullable Http2Connection connection() {
        if (http2 == null && context != null) {
            http2 = context.pipeline().get(Http2ConnectionHandler.class);
        }
        return http2 == null ? null : http2.connection();
    }

    /** As {@link InboundBufferTracker} asks for it. */
    private int unreadBytes(int stream) {
        Http2Connection connection = connection();
        if (connection == null) {
            return 0;
        }
        Http2Stream call = connection.stream(stream);
        if (call == null) {
            return connection.remote().mayHaveCreatedStream(stream) ? -1 : 0;
        }
        int unread = connection.local().flowController().unconsumedBytes(call);
        return unread == 0 && !call.state().remoteSideOpen() ? -1 : unread;
    }

    /** How many of them begin here; the bytes stay as they are. */
    private int hollowFrames(ByteBuf bytes) {
        requests.buffer(bytes.capacity());
        int count = 0;
        int at = bytes.readerIndex();
        int end = bytes.writerIndex();
        while (at < end) {
            if (dataToCome > 0) {
                int taken = Math.min(dataToCome, end - at);
                dataToCome -= taken;
                requests.data(bytes, at, taken, dataToCome == 0);
                at += taken;
            } else if (toSkip > 0) {
                int skipped = Math.min(toSkip, end - at);
                toSkip -= skipped;
                at += skipped;
            } else {
                header[headerBytes++] = bytes.getByte(at++);
                if (headerBytes == HEADER_BYTES) {
                    headerBytes = 0;
                    count += begin();
                }
            }
        }
        return count;
    }

    /** Takes note of the frame whose header is there; 1 if it is hollow. */
    private int begin() {
        begun = true;
        int length = (header[0] & 0xff) << 16 | (header[1] & 0xff) << 8 | (header[2] & 0xff);
        int type = header[3];
        boolean ends = (header[4] & END_STREAM) != 0;
        if (type != DATA || (header[4] & PADDED) != 0) {
            toSkip = length;
        }
        switch (type) {
            case DATA -> {
                return beginData(length, ends);
            }
            case HEADERS -> requests.headers(stream());
            default -> {}
        }
        // Bounded otherwise: calls at once, bytes of headers. Not so RST_STREAM: of a call that is over nobody counts
        // it.
        return type == HEADERS || type == CONTINUATION ? 0 : 1;
    }

    private int beginData(int length, boolean ends) {
        if ((header[4] & PADDED) != 0) {
            // No client of gRPC pads.
            requests.padded(stream(), length);
            return 1;
        }
        if (length > 0) {
            requests.piece(stream());
        }
        dataToCome = length;
        if (ends || length >= SMALL_BYTES) {
            return 0;
        }
        return length == 0 || ++smallFrames % SMALL_FOR_ONE == 0 ? 1 : 0;
    }

    private int stream() {
        return (header[5] & 0x7f) << 24 | (header[6] & 0xff) << 16 | (header[7] & 0xff) << 8 | (header[8] & 0xff);
    }
}
