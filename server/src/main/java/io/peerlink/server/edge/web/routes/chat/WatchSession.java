package io.peerlink.server.edge.web.routes.chat;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Detach;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.SharedFrame;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.edge.web.http.Exchange;
import io.peerlink.server.edge.web.routes.common.EventWriter;
import io.vertx.core.Future;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * A session that the adapter opens with its caller's token, only to receive signals.
 *
 * <p>It is writable only while the observer keeps up, so the core drops signals for a slow client. The methods of the
 * transport run on any thread and hand over to the event loop, where everything else runs.
 */
final class WatchSession implements SessionTransport {
    private static final int UNSENT_BYTES_MAX = 64 * 1024;
    /** The memory of a queued frame in addition to its events. */
    private static final int FRAME_OVERHEAD_BYTES = 256;

    private static final int WATCH_FORMAT = 13;
    private static final Duration DETACH_TIME_MAX = Duration.ofSeconds(10);

    /** Receives the session's events. It is not called after {@link #detach}. */
    interface Observer {
        /** Handles the events of a signal. The result completes once the client's socket has accepted them. */
        Future<Void> onSignal(String events);

        /** Called at most once. Another session can resume the incarnation, unless it is 0. */
        void onEnded(Error error, long incarnation);
    }

    private final Exchange exchange;
    private final ByteString channelBinding;
    private final Watch watch;
    private final Observer observer;
    private final AtomicLong unsentBytes = new AtomicLong();
    private final Queue<ClientFrame> outgoing = new ArrayDeque<>();
    private final SessionCallbacks listener;
    private long incarnation;
    private int requested;
    private boolean detached;
    private boolean ended;

    private WatchSession(Exchange exchange, long incarnation, Watch watch, Observer observer) {
        this.exchange = exchange;
        this.channelBinding = exchange.channelBinding();
        this.incarnation = incarnation;
        this.watch = watch;
        this.observer = observer;
        this.listener = exchange.services().api().openSession(this);
    }

    static WatchSession open(Exchange exchange, String name, long incarnation, Watch watch, Observer observer) {
        WatchSession session = new WatchSession(exchange, incarnation, watch, observer);
        session.send(ClientFrame.newBuilder()
                .setHello(Hello.newBuilder().setProtocolVersion(1).setName(name).setRelayAtOnce(true)));
        session.send(ClientFrame.newBuilder()
                .setAttach(Attach.newBuilder().setToken(exchange.token()).setResumeIncarnation(incarnation)));
        return session;
    }

    /** Ends the session and deletes its incarnation. The core reads the frame only after it has handled Attach. */
    void detach() {
        if (!detached && !ended) {
            detached = true;
            send(ClientFrame.newBuilder().setDetach(Detach.newBuilder().setForgetIncarnation(true)));
            exchange.connection().delay(DETACH_TIME_MAX).thenRun(this::close);
        }
    }

    private void send(ClientFrame.Builder frame) {
        outgoing.add(frame.build());
        deliver();
    }

    private void deliver() {
        while (!ended && requested > 0 && !outgoing.isEmpty()) {
            requested--;
            listener.onFrame(outgoing.remove());
        }
    }

    private Future<Void> receive(RouterFrame frame, String events) {
        if (frame.hasError()) {
            end(frame.getError());
        } else if (frame.hasAttached() && !detached) {
            attached(frame.getAttached());
        } else if (frame.hasSignal() && !detached && !ended) {
            return observer.onSignal(events);
        }
        return Future.succeededFuture();
    }

    private void attached(Attached attached) {
        incarnation = attached.getIncarnation();
        if (attached.getSupportedFormat() >= WATCH_FORMAT) {
            send(ClientFrame.newBuilder().setWatch(watch));
        } else {
            detach();
            observer.onEnded(
                    ErrorMapper.error(
                            ErrorCode.UPGRADE_PENDING, "the leader does not support signals", "upgrade all routers"),
                    0);
        }
    }

    private void end(Error error) {
        if (!ended) {
            ended = true;
            listener.onClosed();
            if (!detached) {
                observer.onEnded(error, incarnation);
            }
        }
    }

    @Override
    public void write(RouterFrame frame) {
        write(frame, events(frame));
    }

    @Override
    public void write(SharedFrame shared) {
        write(shared.frame(), shared.text(WatchSession.class, WatchSession::events));
    }

    private static String events(RouterFrame frame) {
        return ChatJson.events(frame.getSignal()).stream()
                .map(EventWriter::event)
                .collect(Collectors.joining());
    }

    private void write(RouterFrame frame, String events) {
        long bytes = (long) FRAME_OVERHEAD_BYTES + events.length();
        unsentBytes.addAndGet(bytes);
        executor().execute(() -> receive(frame, events).onComplete(written -> sent(bytes)));
    }

    private void sent(long bytes) {
        long left = unsentBytes.addAndGet(-bytes);
        if (left < UNSENT_BYTES_MAX && left + bytes >= UNSENT_BYTES_MAX && !ended) {
            listener.onWritable();
        }
    }

    /** Reports that the router sent the session away, which ends a stream without an error frame. */
    @Override
    public void close() {
        executor().execute(() -> end(ErrorMapper.notLeader(Optional.empty())));
    }

    @Override
    public boolean isWritable() {
        return unsentBytes.get() < UNSENT_BYTES_MAX;
    }

    @Override
    public boolean isMovable() {
        return false;
    }

    @Override
    public void requestNext() {
        executor().execute(() -> {
            requested++;
            deliver();
        });
    }

    @Override
    public Executor executor() {
        return exchange.connection();
    }

    @Override
    public SocketAddress remoteAddress() {
        return exchange.client();
    }

    @Override
    public ByteString channelBinding() {
        return channelBinding;
    }
}
