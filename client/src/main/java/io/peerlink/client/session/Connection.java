package io.peerlink.client.session;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.identity.Fingerprint;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.RouterGrpc;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One session stream on its own channel. The underlying connection may be shared with other sessions ({@link SharedChannels}).
 *
 * <p>Methods and events run on the session thread. Frames arrive on the network thread, which timestamps them and hands them over. At most
 * {@value #FRAMES_AHEAD} frames wait to be processed; flow control then pauses the router.
 */
final class Connection {
    private static final Logger LOGGER = LoggerFactory.getLogger(Connection.class);
    private static final int FRAMES_AHEAD = 32;
    /** After this long without a frame, closing the stream also retires the shared connection, so that other sessions open a new one. */
    private static final long SILENT_NANOS = 250_000_000;

    /**
     * Connection events, delivered on the session thread. None follows {@link #close}, except {@code onEnd} if processing a frame failed.
     */
    interface Events {
        void onFrame(Connection connection, RouterFrame frame);

        /** Called when the stream can accept frames again. */
        void onReady(Connection connection);

        /** Called when the stream has ended. This is the last event. */
        void onEnd(Connection connection, PeerLinkException why);
    }

    private final String address;
    private final SessionThread thread;
    private final Platform platform;
    private final ManagedChannel channel;
    private final ClientCall<ClientFrame, RouterFrame> call;
    private final Stream stream = new Stream();
    private volatile long receivedNanos;
    private volatile long receivedMillis;
    private @Nullable LinkActivity activity;
    private long sentNanos;
    private Events events;
    private boolean finished;
    private boolean failed;
    private boolean closed;

    Connection(String address, SessionThread thread, Events events, Platform platform) {
        this.address = address;
        this.thread = thread;
        this.events = events;
        this.platform = platform;
        this.channel = platform.channels().apply(address);
        this.call = channel.newCall(
                RouterGrpc.getSessionMethod(),
                CallOptions.DEFAULT.withOption(RouterChannel.ACTIVITY, link -> activity = link));
        recordReceive();
    }

    /** Opens the stream and sends {@code hello}. */
    void open(ClientFrame hello) {
        ClientCalls.asyncBidiStreamingCall(call, stream);
        send(hello);
    }

    /** Sends all further events to {@code owner}. */
    void handTo(Events owner) {
        events = owner;
    }

    String address() {
        return address;
    }

    /** Returns the fingerprint of the router's certificate. Valid only after a frame has arrived. */
    Fingerprint certificate() {
        return Fingerprint.shownIn(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    }

    /** Returns the channel for unary calls. They are cancelled when the stream is closed. */
    ManagedChannel channel() {
        return channel;
    }

    private void recordReceive() {
        receivedNanos = platform.nanoTime().getAsLong();
        receivedMillis = platform.wallClock().millis();
    }

    /** Returns when the last frame arrived, on the platform's monotonic clock. */
    long receivedNanos() {
        return receivedNanos;
    }

    /** Returns when bytes last arrived on the underlying connection, for any call. */
    long activeNanos(long now) {
        return activity == null ? receivedNanos : now - activity.quietNanos();
    }

    /** Returns when the last frame was sent. */
    long sentNanos() {
        return sentNanos;
    }

    /** Returns when the last frame arrived, in milliseconds since the Unix epoch. Thread-safe. */
    long receivedMillis() {
        return receivedMillis;
    }

    boolean isReady() {
        ClientCallStreamObserver<ClientFrame> requests = stream.requests;
        return !closed && !finished && requests != null && requests.isReady();
    }

    void send(ClientFrame frame) {
        ClientCallStreamObserver<ClientFrame> requests = stream.requests;
        if (closed || finished || requests == null) {
            return;
        }
        sentNanos = platform.nanoTime().getAsLong();
        try {
            requests.onNext(frame);
        } catch (IllegalStateException e) {
            // The call has already ended, and the session thread will be notified.
            requests.cancel("ended", e);
        }
    }

    /** Half-closes the stream. The router's frames are still received. */
    void finish() {
        ClientCallStreamObserver<ClientFrame> requests = stream.requests;
        if (!closed && !finished && requests != null) {
            finished = true;
            try {
                requests.onCompleted();
            } catch (IllegalStateException e) {
                // The call has already ended; see send.
                requests.cancel("ended", e);
            }
        }
    }

    /** Cancels the stream and closes the channel without a Detach frame. Idempotent. */
    void close() {
        if (!closed) {
            closed = true;
            ClientCallStreamObserver<ClientFrame> requests = stream.requests;
            if (requests != null) {
                requests.cancel("closed", null);
            }
            if (failed || platform.nanoTime().getAsLong() - receivedNanos > SILENT_NANOS) {
                channel.enterIdle();
            }
            channel.shutdownNow();
        }
    }

    private void deliver(RouterFrame frame) {
        if (closed) {
            return;
        }
        try {
            events.onFrame(this, frame);
        } catch (Throwable e) {
            // Out of memory, or a bug. Close the stream so that the frame's content is resent. Processing later frames
            // would skip it.
            close();
            LOGGER.error("failed to process a frame from {}", address, e);
            events.onEnd(
                    this, new PeerLinkException(ErrorCode.INTERNAL, "failed to process a frame: " + e, "", true, e));
            return;
        }
        ClientCallStreamObserver<ClientFrame> requests = stream.requests;
        if (requests != null) {
            requests.request(1);
        }
    }

    private void end(PeerLinkException why) {
        if (!closed) {
            close();
            events.onEnd(this, why);
        }
    }

    /** Receives gRPC's callbacks on the network thread. */
    private final class Stream implements ClientResponseObserver<ClientFrame, RouterFrame> {
        private volatile @Nullable ClientCallStreamObserver<ClientFrame> requests;

        @Override
        public void beforeStart(ClientCallStreamObserver<ClientFrame> requestStream) {
            requestStream.disableAutoRequestWithInitial(FRAMES_AHEAD);
            requestStream.setOnReadyHandler(() -> thread.execute(() -> {
                if (!closed) {
                    events.onReady(Connection.this);
                }
            }));
            requests = requestStream;
        }

        @Override
        public void onNext(RouterFrame frame) {
            recordReceive();
            thread.execute(() -> deliver(frame));
        }

        @Override
        public void onError(Throwable failure) {
            thread.execute(() -> {
                failed = true;
                end(ErrorMapper.of(failure));
            });
        }

        @Override
        public void onCompleted() {
            recordReceive();
            thread.execute(
                    () -> end(new PeerLinkException(ErrorCode.UNAVAILABLE, "the router ended the stream", "", true)));
        }
    }
}
