package io.peerlink.server.edge.relay.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.relay.v1.Open;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.api.ClientApi;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import io.peerlink.server.edge.relay.CreditWindow;
import io.peerlink.server.edge.relay.Envelopes;
import io.peerlink.server.edge.relay.Served;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A tunnel as the transport of a session that another router relayed to this one.
 *
 * <p>Frames wait here until the session asks for them. They count towards the same memory budget as the unread requests
 * of direct clients.
 */
final class ServedSession implements Served, SessionTransport {
    private final AdapterContext edge;
    private final Tunnel tunnel;
    private final Executor thread;
    private final @Nullable SocketAddress remote;
    private final boolean proxied;
    private final ByteString channelBinding;
    private final CreditWindow window = new CreditWindow();
    private final Queue<ByteString> frames = new ArrayDeque<>();
    private final InboundBufferLimiter.Connection memory;

    private volatile Optional<String> peer = Optional.empty();
    private @Nullable SessionCallbacks session;

    /** Starts at -1, because the first frame arrives with the tunnel and uses no credit. */
    private int requested = -1;

    private long queuedBytes;
    private long queuedSinceNanos;
    private boolean halfClosePending;
    private boolean ended;

    ServedSession(AdapterContext edge, Tunnel tunnel, Executor thread, Open open) {
        this.edge = edge;
        this.tunnel = tunnel;
        this.thread = thread;
        this.remote = Envelopes.clientAddress(open);
        this.proxied = open.getProxied();
        this.channelBinding = open.getChannelBinding();
        this.memory = edge.limits().buffers().open(() -> peer, bytes -> thread.execute(this::onEvicted));
    }

    ServedSession start(ClientApi local, ByteString first) {
        try {
            ClientFrame hello = Envelopes.parse(ClientFrame.parser(), first);
            session = local.openSession(this);
            session.onFrame(hello);
            return this;
        } catch (RuntimeException e) {
            onEnd();
            throw e;
        }
    }

    @Override
    public void onEnvelope(Envelope envelope) {
        if (ended) {
            return;
        }
        if (envelope.hasData()) {
            if (frames.isEmpty()) {
                queuedSinceNanos = System.nanoTime();
            }
            frames.add(envelope.getData());
            queuedBytes += CreditWindow.cost(envelope.getData());
            deliver();
        } else if (envelope.hasCredit()) {
            window.credit(envelope.getCredit());
            if (window.isOpen()) {
                Objects.requireNonNull(session).onWritable();
            }
        }
    }

    private void deliver() {
        SessionCallbacks listener = Objects.requireNonNull(session);
        while (requested > 0 && !frames.isEmpty()) {
            requested--;
            ByteString frame = frames.remove();
            queuedBytes -= CreditWindow.cost(frame);
            window.consume(tunnel, CreditWindow.cost(frame));
            listener.onFrame(Envelopes.parse(ClientFrame.parser(), frame));
        }
        memory.holds(queuedBytes, queuedSinceNanos);
        if (halfClosePending && frames.isEmpty()) {
            halfClosePending = false;
            listener.onHalfClose();
        }
    }

    @Override
    public void onFinish() {
        if (!ended) {
            halfClosePending = true;
            deliver();
        }
    }

    private void onEvicted() {
        edge.observer().connectionClosed(ConnectionCloseReason.HALF_REQUESTS);
        tunnel.abort();
        onEnd();
    }

    @Override
    public void onEnd() {
        ended = true;
        frames.clear();
        memory.close();
        if (session != null) {
            session.onClosed();
        }
    }

    @Override
    public void write(RouterFrame frame) {
        if (frame.hasAttached()) {
            peer = Optional.of(frame.getAttached().getName());
        }
        window.send(tunnel, frame.toByteString());
    }

    @Override
    public void close() {
        tunnel.finish();
    }

    @Override
    public boolean isWritable() {
        return window.isOpen();
    }

    @Override
    public void requestNext() {
        thread.execute(() -> {
            requested++;
            if (ended) {
                return;
            }
            try {
                deliver();
            } catch (RuntimeException e) {
                tunnel.abort();
                throw e;
            }
        });
    }

    @Override
    public Executor executor() {
        return thread;
    }

    @Override
    public boolean isProxied() {
        return proxied;
    }

    @Override
    public @Nullable SocketAddress remoteAddress() {
        return remote;
    }

    @Override
    public ByteString channelBinding() {
        return channelBinding;
    }
}
