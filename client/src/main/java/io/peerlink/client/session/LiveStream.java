package io.peerlink.client.session;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.peerlink.client.ErrorCode;
import io.peerlink.client.PeerLinkException;
import io.peerlink.client.inbox.CursorAcker;
import io.peerlink.client.inbox.Inbox;
import io.peerlink.client.outbox.Outbox;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.CursorAck;
import io.peerlink.protocol.v1.Detach;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Outcomes;
import io.peerlink.protocol.v1.Ping;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Signal;
import io.peerlink.protocol.v1.Watch;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An attached stream. It sends requests and acks, and receives outcomes and deliveries. It ends with its connection, and the session then
 * creates a new one. Session thread only.
 */
final class LiveStream implements Connection.Events {

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);
    private static final Logger LOGGER = LoggerFactory.getLogger(LiveStream.class);

    /** After this many frames, the stream yields to the session thread's other tasks. */
    private static final int FRAMES_PER_TURN = 16;
    /** Errors that leave the request unsettled, so that it must be resent with the same sequence. */
    private static final Set<ErrorCode> RESEND = EnumSet.of(
            ErrorCode.SEQUENCE_GAP, ErrorCode.OUTCOME_UNKNOWN, ErrorCode.NOT_LEADER, ErrorCode.SHUTTING_DOWN);

    /** Receives the stream's events on the session thread. */
    interface Owner {
        /** Called when the stream has become unusable. */
        void onLost(LiveStream stream, PeerLinkException why, String leaderAddress);

        /** Called when outcomes have arrived. */
        void onProgress();

        /** Called with true when the leader is suspected to have failed, and with false when it responds again. */
        void onDoubt(LiveStream stream, boolean doubtful);

        /** Called for an error that does not end the stream. */
        void onRouterError(PeerLinkException error);

        void onSignal(Signal signal);

        /** Requests another call of {@link #drain}: immediately if {@code nanos} is 0, and otherwise after that delay to flush acks. */
        void scheduleDrain(long nanos);

        /** Requests a call of {@link #drain} after this delay, without postponing those that {@link #scheduleDrain} requests. */
        void scheduleReceiptAck(long nanos);
    }

    /** The slowest supported link, 64 kbit/s. */
    private static final int SLOW_LINK_BYTES_PER_SECOND = 8_000;

    private final Connection connection;
    private final String clusterId;
    private final Attached attached;
    private final Outbox outbox;
    private final Inbox inbox;
    private final Owner owner;
    private final LongSupplier nanoTime;
    private final CursorAcker acker;
    private final LivenessMonitor liveness;
    private final int unsettledMax;
    private boolean subscribed;
    private boolean fellSilent;
    private boolean bypass;
    private boolean doubtful;
    private long pings;

    LiveStream(
            Connection connection,
            String clusterId,
            Attached attached,
            Parts parts,
            long ackTimeoutNanos,
            long silenceLimitNanos) {
        this.connection = connection;
        this.clusterId = clusterId;
        this.attached = attached;
        this.outbox = parts.outbox();
        this.inbox = parts.inbox();
        this.owner = parts.owner();
        this.nanoTime = parts.nanoTime();
        long now = nanoTime.getAsLong();
        this.acker = new CursorAcker(attached.getCursor(), now);
        this.liveness = new LivenessMonitor(ackTimeoutNanos, silenceLimitNanos, now);
        liveness.setIdlePingNanos(TimeUnit.MILLISECONDS.toNanos(attached.getIdlePingMs()));
        this.unsettledMax = Math.max(1, attached.getUnsettledRequestsMax());
        outbox.limitBodies(attached.getBodyBytesMax());
        outbox.routerSupports(attached.getSupportedFormat());
    }

    /** The session components that a stream uses. */
    record Parts(Outbox outbox, Inbox inbox, Owner owner, LongSupplier nanoTime) {}

    Connection connection() {
        return connection;
    }

    int supportedFormat() {
        return attached.getSupportedFormat();
    }

    String clusterId() {
        return clusterId;
    }

    String routerId() {
        return attached.getRouterId();
    }

    String sessionToken() {
        return attached.getSessionToken();
    }

    /** Creates a unary call that is authenticated as this session. It has no deadline, because its response may arrive slowly. */
    <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, boolean onBypass) {
        Metadata headers = new Metadata();
        headers.put(TOKEN, sessionToken());
        return ClientInterceptors.intercept(connection.channel(), MetadataUtils.newAttachHeadersInterceptor(headers))
                .newCall(method, CallOptions.DEFAULT.withOption(RouterChannel.BYPASS, onBypass));
    }

    /** Selects this stream's signals. */
    void watch(Watch.Builder selection) {
        send(ClientFrame.newBuilder().setWatch(selection));
    }

    /**
     * Sends Subscribe once, if the inbox is subscribed. A closed subscription with pending acks also subscribes, because routers accept
     * acks only from subscribers. This precedes all requests, because a read mark may depend on an ack.
     */
    private void subscribe() {
        if (!subscribed && (inbox.isSubscribed() || !isConfirmed(inbox.confirmed())) && inbox.knowsCursor(history())) {
            subscribed = true;
            send(ClientFrame.newBuilder().setSubscribe(inbox.subscribeFrame(attached.getCursor(), attached.getHead())));
        }
    }

    /** Returns the id of the cluster history. A restored or re-created cluster reuses inbox sequences, so the id includes the epoch. */
    private String history() {
        return attached.getEpoch() == 0 ? clusterId : clusterId + "@" + attached.getEpoch();
    }

    /** Sends pending acks and requests until flow control blocks the stream. */
    void drain() {
        subscribe();
        flushConfirmations(nanoTime.getAsLong(), false);
        for (int i = 0; connection.isReady(); i++) {
            if (i == FRAMES_PER_TURN) {
                owner.scheduleDrain(0);
                return;
            }
            Optional<Requests> frame = outbox.nextFrame(unsettledMax);
            if (frame.isEmpty()) {
                return;
            }
            send(ClientFrame.newBuilder().setRequests(frame.get()));
        }
    }

    private void flushConfirmations(long now, boolean force) {
        if (!subscribed && inbox.isSubscribed()) {
            // The stored cursor is still loading. Read marks must wait too, because they may depend on acks for
            // messages handled before a restart.
            return;
        }
        if (subscribed && !force) {
            inbox.takeCredit().ifPresent(credit -> send(ClientFrame.newBuilder().setCredit(credit)));
        }
        if (!subscribed || !inbox.mayConfirm()) {
            outbox.releaseUpTo(0);
            return;
        }
        long confirmed = inbox.confirmed();
        if (acker.isBehind(confirmed)) {
            long urgent = inbox.urgentlyConfirmed();
            if (!force && !acker.isBehind(urgent) && acker.receiptWaitNanos(now) > 0) {
                owner.scheduleReceiptAck(acker.receiptWaitNanos(now));
                outbox.releaseUpTo(urgent);
                return;
            }
            long wait = acker.waitNanos(now);
            if (!force && wait > 0) {
                inbox.ackScheduled(true);
                owner.scheduleDrain(wait);
                return;
            }
            if (!force && !connection.isReady()) {
                return;
            }
            send(ClientFrame.newBuilder().setCursorAck(CursorAck.newBuilder().setInboxSequence(confirmed)));
            acker.sent(confirmed, now);
        }
        outbox.releaseUpTo(confirmed);
    }

    /** Returns true if the ack for this inbox sequence has been sent, or if this inbox sends no acks. */
    boolean isConfirmed(long handled) {
        return !inbox.mayConfirm() || !acker.isBehind(Math.min(handled, inbox.confirmed()));
    }

    /** Sends Detach. The router then responds to the outstanding requests and ends the stream. */
    void detach() {
        flushConfirmations(nanoTime.getAsLong(), true);
        send(ClientFrame.newBuilder().setDetach(Detach.newBuilder().setForgetIncarnation(outbox.unsettled() == 0)));
        connection.finish();
    }

    /** Checks the leader's liveness and restarts stalled message handling. Called on every session tick. */
    void tick() {
        inbox.resumeHandling();
        long now = nanoTime.getAsLong();
        boolean doubtfulNow = false;
        switch (liveness.check(now, connection.receivedNanos(), connection.activeNanos(now), outbox.onStream() > 0)) {
            case HEALTHY -> {}
            case PING -> {
                liveness.pinged(now);
                pings++;
                send(ClientFrame.newBuilder().setPing(Ping.newBuilder().setNonce(pings)));
                doubtfulNow = doubtful;
            }
            case PROBE -> doubtfulNow = true;
            case DISCONNECT -> {
                fellSilent = true;
                lose(new PeerLinkException(ErrorCode.UNAVAILABLE, "the leader stopped responding", "", true), "");
                return;
            }
        }
        if (now - connection.sentNanos() > liveness.keepAliveNanos()) {
            send(ClientFrame.newBuilder().setPing(Ping.newBuilder().setNonce(++pings)));
        }
        bypass |= liveness.isSlow();
        if (doubtful != doubtfulNow) {
            doubtful = doubtfulNow;
            owner.onDoubt(this, doubtful);
        }
    }

    /** Returns true while a large message occupies a slow link. */
    boolean isSlow() {
        return liveness.isSlow();
    }

    /** Returns true if the link has been slow, so that urgent calls need a connection of their own. */
    boolean needsBypass() {
        return bypass;
    }

    /** Returns true if the stream was closed because the leader did not respond. */
    boolean fellSilent() {
        return fellSilent;
    }

    /** Returns true if the link has been slow, or if the requests in flight would occupy a slow one. */
    boolean mayBeTransferring() {
        return bypass || outbox.bytesOnStream() >= SLOW_LINK_BYTES_PER_SECOND;
    }

    boolean isDoubtful() {
        return doubtful;
    }

    private void send(ClientFrame.Builder frame) {
        connection.send(frame.build());
    }

    private void lose(PeerLinkException why, String leaderAddress) {
        connection.close();
        owner.onLost(this, why, leaderAddress);
    }

    /** Drops the stream after a protocol violation by the router. Another router or a new stream may work. */
    private void onProtocolViolation(String what) {
        lose(new PeerLinkException(ErrorCode.PROTOCOL_VIOLATION, what, "", true), "");
    }

    @Override
    public void onFrame(Connection from, RouterFrame frame) {
        switch (frame.getKindCase()) {
            case OUTCOMES -> onOutcomes(frame.getOutcomes());
            case DELIVERIES -> {
                if (inbox.receive(frame.getDeliveries())) {
                    flushConfirmations(nanoTime.getAsLong(), false);
                } else {
                    onProtocolViolation("the router sent invalid deliveries");
                }
            }
            case ERROR -> {
                PeerLinkException error = ErrorMapper.of(frame.getError());
                if (error.code() == ErrorCode.CURSOR_BEYOND_HEAD || error.code() == ErrorCode.NOT_SUBSCRIBED) {
                    owner.onRouterError(error);
                } else if (error.code() == ErrorCode.CLUSTER_CHANGED) {
                    onOtherHistory();
                } else {
                    lose(error, frame.getError().getLeaderAddress());
                }
            }
            case GOING_AWAY ->
                lose(
                        new PeerLinkException(
                                ErrorCode.SHUTTING_DOWN,
                                "the router is closing the session: "
                                        + frame.getGoingAway().getReason(),
                                "",
                                true),
                        frame.getGoingAway().getLeaderAddress());
            case SIGNAL -> owner.onSignal(frame.getSignal());
            case PONG ->
                liveness.setIdlePingNanos(
                        TimeUnit.MILLISECONDS.toNanos(frame.getPong().getIdlePingMs()));
            case CHALLENGE, ATTACHED, KIND_NOT_SET -> LOGGER.debug("unexpected frame {}", frame.getKindCase());
        }
    }

    /** Handles a router that contradicts the inbox position. A stored cursor is discarded, but a client that has received entries fails. */
    private void onOtherHistory() {
        if (inbox.discardStoredCursor()) {
            outbox.forgetConfirmations();
            lose(
                    new PeerLinkException(
                            ErrorCode.UNAVAILABLE, "the stored cursor predates a rollback of the cluster", "", true),
                    connection.address());
        } else {
            lose(ClusterHistory.rolledBack(), "");
        }
    }

    private void onOutcomes(Outcomes outcomes) {
        for (OutcomeRun run : outcomes.getRunsList()) {
            PeerLinkException refusal = run.hasRefused() ? ErrorMapper.of(run.getRefused()) : null;
            if (refusal != null && RESEND.contains(refusal.code())) {
                // Reconnect, so that the one resend rule applies: all unsettled requests are resent in order.
                lose(refusal, run.getRefused().getLeaderAddress());
                return;
            }
            if (!outbox.settle(run, refusal)) {
                onProtocolViolation("outcomes do not match the requests");
                return;
            }
        }
        liveness.progressed(nanoTime.getAsLong());
        owner.onProgress();
    }

    @Override
    public void onReady(Connection from) {
        owner.scheduleDrain(0);
    }

    @Override
    public void onEnd(Connection from, PeerLinkException why) {
        owner.onLost(this, why, "");
    }
}
