package io.peerlink.server.edge.relay.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.GoingAway;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.relay.v1.Envelope;
import io.peerlink.server.edge.ConnectionCloseReason;
import io.peerlink.server.edge.api.AdapterContext;
import io.peerlink.server.edge.limits.InboundBufferLimiter;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.relay.CreditWindow;
import io.peerlink.server.edge.relay.Envelopes;
import io.peerlink.server.edge.relay.LeaderTracker.Tenure;
import io.peerlink.server.edge.relay.RelayContext;
import io.peerlink.server.edge.session.LeaderGate;
import io.peerlink.server.edge.session.Placement;
import io.peerlink.server.edge.session.SessionCallbacks;
import io.peerlink.server.edge.session.SessionTransport;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.raft.tunnel.Tunnel;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client's session on a router that did not lead when the stream opened.
 *
 * <p>It reads Hello and then chooses between the leader and this router. Until the leader has replied it holds only
 * that frame, so it can choose again without the client noticing. Afterwards it passes frames in both directions; the
 * handshake, deduplication, credit and pings stay end to end. All state is confined to the transport's executor.
 */
final class RelayedSession implements SessionCallbacks {

    /** For this long after an election, clients that were attached directly are redirected to the new leader. */
    private static final Duration REDIRECT_PERIOD = Duration.ofSeconds(5);

    /** A larger Hello is not held, but handled locally. */
    private static final int HELLO_BYTES_MAX = 8 * 1024;

    private final RelayContext relay;
    private final AdapterContext edge;
    private final SessionTransport transport;
    private final Set<RelayedSession> relayed;
    private final Future<?> attachTimeout;

    @SuppressWarnings("UnnecessaryLambda") // A field, because cancelling the wait needs the same instance.
    private final Runnable onDecided = () -> post(this::route);

    private @Nullable ClientFrame first;
    private @Nullable SessionCallbacks local;
    private @Nullable Link link;
    private boolean waitedForElection;
    private boolean ended;

    /** @param relayed holds this session while it has a tunnel */
    RelayedSession(RelayContext relay, SessionTransport transport, Set<RelayedSession> relayed) {
        this.relayed = relayed;
        this.relay = relay;
        this.edge = relay.edge();
        this.transport = transport;
        this.attachTimeout = relay.timer()
                .schedule(
                        () -> post(this::onAttachTimeout),
                        edge.config().limits().attachTimeout().toMillis(),
                        TimeUnit.MILLISECONDS);
        transport.requestNext();
    }

    @Override
    public void onFrame(ClientFrame frame) {
        if (local != null) {
            local.onFrame(frame);
        } else if (link != null) {
            link.forward(frame);
        } else if (first == null) {
            first = frame;
            route();
        }
    }

    @Override
    public void onWritable() {
        if (local != null) {
            local.onWritable();
        } else if (link != null) {
            link.acknowledge();
        }
    }

    @Override
    public void onHalfClose() {
        if (local != null) {
            local.onHalfClose();
        } else if (link != null && link.answered) {
            Objects.requireNonNull(link.tunnel).finish();
        } else {
            close();
        }
    }

    @Override
    public void onClosed() {
        if (local != null) {
            local.onClosed();
        }
        release(false);
    }

    static boolean isLocal(LeaderGate gate) {
        return gate.isLeading() || gate.allRoutersServe() || gate.isStopping();
    }

    /** Any thread may call this. */
    void stopRelaying() {
        post(() -> {
            if (link != null) {
                link.onLeaderChanged();
            }
        });
    }

    private Hello hello() {
        return Objects.requireNonNull(first).getHello();
    }

    private void route() {
        if (ended || local != null) {
            return;
        }
        ClientFrame frame = Objects.requireNonNull(first);
        Optional<Tenure> tenure = relay.leaders().refresh();
        if (!frame.hasHello() || frame.getSerializedSize() > HELLO_BYTES_MAX || isLocal(relay.leadership())) {
            serveLocally();
        } else if (tenure.isEmpty()) {
            awaitElection("");
        } else if (!tenure.get().acceptsRelay() || prefersRedirect(tenure.get())) {
            serveLocally();
        } else {
            link = new Link(tenure.get());
            link.start();
        }
    }

    /**
     * Returns true if the client should be redirected. A client that reached the previous leader at its advertised address can probably
     * reach the new one too.
     */
    private boolean prefersRedirect(Tenure tenure) {
        String lost = hello().getLostLeader();
        return !hello().getRelayAtOnce()
                && !lost.isEmpty()
                && tenure.age().compareTo(REDIRECT_PERIOD) < 0
                && !lost.equals(tenure.leader().clientAddress())
                && !lost.equals(edge.config().self().client().toString())
                && relay.members().get().contains(lost);
    }

    /** Waits for the election if the client has no other address. Other clients get an undecided challenge at once. */
    private void awaitElection(String lostLeader) {
        if (hello().getRelayAtOnce() && !waitedForElection) {
            waitedForElection = true;
            relay.leadership().whenDecided(lostLeader, onDecided);
        } else {
            serveLocally();
        }
    }

    /** Handles the stream on this router, which attaches the client if it is the leader and redirects it otherwise. */
    private void serveLocally() {
        attachTimeout.cancel(false);
        local = relay.local().openSession(new FirstFrameRead(transport));
        local.onFrame(Objects.requireNonNull(first));
    }

    private void onAttachTimeout() {
        if (!ended && local == null) {
            edge.observer().attachTimedOut();
            goAway("the session was not attached in time (limits.attach-timeout)");
        }
    }

    private void goAway(String reason) {
        if (!ended) {
            release(true);
            transport.write(RouterFrame.newBuilder()
                    .setGoingAway(GoingAway.newBuilder()
                            .setReason(reason)
                            .setLeaderAddress(relay.leaders().leaderAddress().orElse("")))
                    .build());
            transport.close();
        }
    }

    private void close() {
        if (!ended) {
            release(false);
            transport.close();
        }
    }

    private void release(boolean interrupted) {
        ended = true;
        attachTimeout.cancel(false);
        relay.leadership().forget(onDecided);
        if (link != null) {
            link.drop(interrupted);
        }
    }

    private void post(Runnable task) {
        try {
            transport.executor().execute(() -> {
                try {
                    task.run();
                } catch (RouterException | LogUnavailableException e) {
                    goAway(ErrorMapper.error(e).getMessage());
                }
            });
        } catch (RejectedExecutionException stopping) {
            // The adapter has closed the stream.
        }
    }

    /** The session's tunnel to one leader. */
    private final class Link implements Tunnel.Listener {
        private final Tenure tenure;
        private final CreditWindow window = new CreditWindow();

        @SuppressWarnings("UnnecessaryLambda") // A field, because cancelling the watch needs the same instance.
        private final Runnable leaderChanged = () -> whileCurrent(this::onLeaderChanged);

        private final InboundBufferLimiter.Connection memory;

        private volatile Optional<String> peer = Optional.empty();
        private @Nullable Tunnel tunnel;
        private boolean answered;
        private boolean reading;
        private boolean dropped;

        /** The cost of the frames that the client's transport has buffered. */
        private int unread;

        private long holdingSinceNanos;

        private Link(Tenure tenure) {
            this.tenure = tenure;
            this.memory = edge.limits().buffers().open(() -> peer, bytes -> whileCurrent(this::onEvicted));
        }

        private void start() {
            relayed.add(RelayedSession.this);
            tenure.watch(leaderChanged);
            if (hello().getRelayAtOnce()) {
                whileCurrent(this::dial);
            } else {
                relay.timer().schedule(() -> whileCurrent(this::dial), Placement.DELAY_MS, TimeUnit.MILLISECONDS);
            }
        }

        private void dial() {
            byte[] open = Envelopes.of(Envelopes.open(
                            edge.config(),
                            Envelopes.SESSION_METHOD,
                            Objects.requireNonNull(first),
                            transport.remoteAddress(),
                            transport.channelBinding())
                    .setProxied(transport.isProxied()));
            tunnel = relay.dialer().open(tenure.leader(), open, this);
        }

        private void whileCurrent(Runnable task) {
            post(() -> {
                if (!dropped) {
                    task.run();
                }
            });
        }

        private void forward(ClientFrame frame) {
            reading = false;
            ByteString data = frame.toByteString();
            window.send(Objects.requireNonNull(tunnel), data);
            relay.observer().sent(data.size());
            readNext();
        }

        private void readNext() {
            account();
            if (!dropped && !reading && window.isOpen()) {
                reading = true;
                transport.requestNext();
            }
        }

        @Override
        public void onMessage(byte[] message) {
            relay.observer().received(message.length);
            whileCurrent(() -> {
                Envelope envelope = Envelopes.parse(message);
                if (envelope.hasData()) {
                    deliver(envelope.getData());
                } else if (envelope.hasCredit()) {
                    window.credit(envelope.getCredit());
                }
                if (answered) {
                    readNext();
                }
            });
        }

        private void deliver(ByteString data) {
            RouterFrame frame = Envelopes.parse(RouterFrame.parser(), data);
            if (!answered) {
                answered = true;
                relay.observer().sessionOpened();
            }
            if (frame.hasAttached()) {
                attachTimeout.cancel(false);
                // An older leader reports no name, but requires one in Hello.
                peer = Names.canonical(
                        hello().getName().isEmpty() ? frame.getAttached().getName() : hello().getName());
                peer.ifPresent(name -> edge.limits().connections().attached(transport.remoteAddress(), name));
            }
            unread += CreditWindow.cost(data);
            transport.write(frame);
            acknowledge();
        }

        /** Returns credit to the leader once the client's transport has drained. */
        private void acknowledge() {
            if (!dropped && unread > 0 && transport.isWritable()) {
                window.consume(Objects.requireNonNull(tunnel), unread);
                unread = 0;
                account();
            }
        }

        private void account() {
            long held = unread + (window.isOpen() ? 0 : window.unacknowledged());
            if (held == 0) {
                holdingSinceNanos = 0;
            } else if (holdingSinceNanos == 0) {
                holdingSinceNanos = System.nanoTime();
            }
            memory.holds(held, holdingSinceNanos);
        }

        @Override
        public void onEnd(Tunnel.End end) {
            tenure.tunnelEnded(end);
            whileCurrent(() -> {
                if (answered && end == Tunnel.End.COMPLETED) {
                    close();
                } else if (answered) {
                    goAway("the connection to the leader broke");
                } else {
                    drop(false);
                    if (end == Tunnel.End.UNSUPPORTED) {
                        serveLocally();
                    } else {
                        awaitElection(tenure.leader().clientAddress());
                    }
                }
            });
        }

        private void onLeaderChanged() {
            if (answered) {
                goAway("this router no longer relays to " + tenure.leader().id());
            } else {
                drop(false);
                route();
            }
        }

        private void onEvicted() {
            edge.observer().connectionClosed(ConnectionCloseReason.HALF_REQUESTS);
            goAway("too much data is waiting on this router (connections.half-request-bytes)");
        }

        private void drop(boolean interrupted) {
            dropped = true;
            link = null;
            relayed.remove(RelayedSession.this);
            tenure.unwatch(leaderChanged);
            memory.close();
            if (tunnel != null) {
                tunnel.abort();
            }
            if (answered) {
                relay.observer().sessionClosed(interrupted);
            }
        }
    }
}
