package io.peerlink.server.edge.grpc.http2;

import io.github.bucket4j.Bucket;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Inspects one connection's HTTP/2 frames, after TLS decryption.
 *
 * <p>It rate-limits frames without payload, which are almost free to send: SETTINGS, WINDOW_UPDATE, PRIORITY, PING, empty DATA and unknown
 * types. gRPC limits its queued responses to such frames, but not how many it accepts. A connection that exceeds the rate is closed.
 *
 * <p>It also reports the memory held by partial or unread requests ({@link InboundBufferTracker}) and by the calls that are not sessions,
 * and passes outbound frames to {@link OutboundFrameMonitor}. It runs on the connection's event loop, and buffers only one frame header.
 */
final class FrameGuard extends ChannelDuplexHandler {
    private static final int PREFACE_BYTES = 24;
    private static final int HEADER_BYTES = 9;
    /** Frame types and flags from RFC 9113, section 6. */
    private static final int DATA = 0;

    private static final int HEADERS = 1;
    private static final int CONTINUATION = 9;
    private static final int END_STREAM = 1;
    private static final int PADDED = 8;

    /**
     * A smaller DATA frame costs as much as an empty one. Only one in eight is charged, because a client may confirm each message in a
     * separate frame.
     */
    private static final int SMALL_BYTES = 16;

    private static final int SMALL_FRAMES_PER_TOKEN = 8;

    /** A generous estimate of gRPC's memory per active call. 85,000 unauthenticated calls held 230 MB of heap. */
    private static final int CALL_BYTES = 4 * 1024;

    private final Optional<Bucket> bucket;
    private final int callsMax;
    private final IntSupplier sessions;
    private final InboundBufferTracker requests = new InboundBufferTracker(System::nanoTime, this::unreadBytes);
    private final InboundBufferLimiter.Connection bufferAccount;
    private final Runnable onFlood;
    private final OutboundFrameMonitor outboundFrames;
    private final byte[] header = new byte[HEADER_BYTES];
    private int headerBytes;
    private int toSkip = PREFACE_BYTES;
    private int dataRemaining;
    private int smallFrames;
    private boolean inChannelRead;
    private boolean begun;
    private boolean closed;
    /** When the connection began to have calls that count; 0 if it has none. */
    private long multipleCallsSinceNanos;

    private Consumer<Boolean> onIdle = idle -> {};
    private @Nullable ChannelHandlerContext context;
    private @Nullable Http2ConnectionHandler http2;

    /**
     * Creates the guard of one connection.
     *
     * @param bucket limits frames without payload; empty for no limit
     * @param callsMax the number of concurrent calls above which the connection is closed
     * @param sessions the number of sessions that are attached on the connection
     * @param bufferAccount receives the memory that requests hold
     * @param onFlood runs if the guard closes the connection
     * @param outboundFrames receives the outbound bytes
     */
    FrameGuard(
            Optional<Bucket> bucket,
            int callsMax,
            IntSupplier sessions,
            InboundBufferLimiter.Connection bufferAccount,
            Runnable onFlood,
            OutboundFrameMonitor outboundFrames) {
        this.bucket = bucket;
        this.callsMax = callsMax;
        this.sessions = sessions;
        this.bufferAccount = bufferAccount;
        this.onFlood = onFlood;
        this.outboundFrames = outboundFrames;
    }

    /** A placeholder at the head of the pipeline. On the first read, it inserts the guard after the TLS handler, if there is one. */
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
        int emptyFrames = message instanceof ByteBuf bytes ? countEmptyFrames(bytes) : 0;
        boolean withinRate =
                emptyFrames == 0 || bucket.isEmpty() || bucket.get().tryConsume(emptyFrames);
        if (withinRate && requests.calls() <= callsMax) {
            inChannelRead = true;
            context.fireChannelRead(message);
            inChannelRead = false;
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

    /** Sets the listener that learns, after each read and flush, whether the connection has no call. */
    void onIdle(Consumer<Boolean> listener) {
        onIdle = listener;
    }

    /** Returns true once the first HTTP/2 frame has arrived. */
    boolean hasBegun() {
        return begun;
    }

    /** Updates the memory accounting. gRPC flushes whenever it has consumed data, even if there is no network traffic. */
    @Override
    public void flush(ChannelHandlerContext context) {
        // The flush may let gRPC consume buffered data.
        context.flush();
        // During a read, this guard has counted bytes that gRPC has not seen yet.
        if (!inChannelRead) {
            settle();
        }
    }

    private void settle() {
        if (requests.held() > 0) {
            requests.settle();
        }
        Http2Connection connection = connection();
        // limits.sessions bounds the sessions. Without one, the first call is free, because every client needs it.
        int calls = connection == null ? 0 : connection.numActiveStreams();
        onIdle.accept(calls == 0);
        int extraCalls = calls <= 1 ? 0 : Math.max(0, calls - Math.max(1, sessions.getAsInt()));
        if (extraCalls == 0) {
            multipleCallsSinceNanos = 0;
            bufferAccount.holds(requests.held(), requests.held() == 0 ? 0 : requests.sinceNanos());
        } else {
            multipleCallsSinceNanos = multipleCallsSinceNanos == 0 ? System.nanoTime() : multipleCallsSinceNanos;
            bufferAccount.holds(requests.held() + (long) extraCalls * CALL_BYTES, multipleCallsSinceNanos);
        }
    }

    private @Nullable Http2Connection connection() {
        if (http2 == null && context != null) {
            http2 = context.pipeline().get(Http2ConnectionHandler.class);
        }
        return http2 == null ? null : http2.connection();
    }

    /** Returns a stream's unread bytes, or -1 if it has ended. See {@link InboundBufferTracker}. */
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

    /** Returns the number of frames without payload whose header ends in this buffer. Does not consume the buffer. */
    private int countEmptyFrames(ByteBuf bytes) {
        requests.buffer(bytes.capacity());
        int count = 0;
        int at = bytes.readerIndex();
        int end = bytes.writerIndex();
        while (at < end) {
            if (dataRemaining > 0) {
                int taken = Math.min(dataRemaining, end - at);
                dataRemaining -= taken;
                requests.data(bytes, at, taken, dataRemaining == 0);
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

    /** Processes a complete frame header. Returns 1 if the frame counts against the rate limit, and 0 otherwise. */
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
        // The limits on concurrent calls and header size cover these two. RST_STREAM is charged, because gRPC ignores
        // it for ended calls.
        return type == HEADERS || type == CONTINUATION ? 0 : 1;
    }

    private int beginData(int length, boolean ends) {
        if ((header[4] & PADDED) != 0) {
            // gRPC clients never pad frames.
            requests.padded(stream(), length);
            return 1;
        }
        if (length > 0) {
            requests.dataFrame(stream());
        }
        dataRemaining = length;
        if (ends || length >= SMALL_BYTES) {
            return 0;
        }
        return length == 0 || ++smallFrames % SMALL_FRAMES_PER_TOKEN == 0 ? 1 : 0;
    }

    private int stream() {
        return (header[5] & 0x7f) << 24 | (header[6] & 0xff) << 16 | (header[7] & 0xff) << 8 | (header[8] & 0xff);
    }
}
