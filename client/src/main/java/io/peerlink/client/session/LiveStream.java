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
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What flows while attached: requests and confirmations out, outcomes and deliveries in. It ends with its connection; the
 * session makes a new one. Session thread only.
 */
final class LiveStream implements Connection.Events {

    /** The log format that added signals. */
    private static final int SIGNALS_FORMAT = 13;

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("peerlink-session", Metadata.ASCII_STRING_MARSHALLER);
    private static final Logger LOGGER = LoggerFactory.getLogger(LiveStream.class);
    /** Routers close a connection that sends nothing for 40 s, and their own pings can queue behind a download. */
    private static final long KEEP_ALIVE_NANOS = 10_000_000_000L;

    /** After so many frames other tasks of the session thread get their turn. */
    private static final int FRAMES_PER_TURN = 16;
    /** Refusals that leave the request unsettled: the same sequence must go out again. */
    private static final Set<ErrorCode> RESEND = EnumSet.of(
            ErrorCode.SEQUENCE_GAP, ErrorCode.OUTCOME_UNKNOWN, ErrorCode.NOT_LEADER, ErrorCode.SHUTTING_DOWN);

    /** Whom the stream tells; same thread. */
    interface Owner {
        /** The stream is of no more use. */
        void onLost(LiveStream stream, PeerLinkException why, String leaderAddress);

        /** Outcomes came. */
        void onProgress();

        /** The leader is suspiciously silent ({@code true}), or is heard again. */
        void onDoubt(LiveStream stream, boolean doubtful);

        /** The router reported an error and goes on. */
        void onRouterError(PeerLinkException error);

        /** A signal arrived. */
        void onSignal(Signal signal);

        /** Looks here again soon: at once, or after some nanoseconds to flush confirmations. */
        void comeBack(long nanos);
    }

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
            long patienceNanos) {
        this.connection = connection;
        this.clusterId = clusterId;
        this.attached = attached;
        this.outbox = parts.outbox();
        this.inbox = parts.inbox();
        this.owner = parts.owner();
        this.nanoTime = parts.nanoTime();
        long now = nanoTime.getAsLong();
        this.acker = new CursorAcker(attached.getCursor(), now);
        this.liveness = new LivenessMonitor(ackTimeoutNanos, patienceNanos, now);
        this.unsettledMax = Math.max(1, attached.getUnsettledRequestsMax());
        outbox.limitBodies(attached.getBodyBytesMax());
        outbox.routerSupports(attached.getSupportedFormat());
    }

    /**
     * What a stream works on.
     *
     * @param outbox what goes out
     * @param inbox what comes in
     * @param owner whom it tells
     * @param nanoTime the time
     */
    record Parts(Outbox outbox, Inbox inbox, Owner owner, LongSupplier nanoTime) {}

    Connection connection() {
        return connection;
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

    /** Selects this stream's signals, unless the router is too old to send any. */
    void watch(Watch selection) {
        if (attached.getSupportedFormat() >= SIGNALS_FORMAT) {
            send(ClientFrame.newBuilder().setWatch(selection));
        }
    }

    /**
     * Subscribes if wanted and not done yet; also for a closed subscription that has something to confirm, as routers take that from
     * subscribers only. Before any request, since a mark-read may need the confirmation.
     */
    private void subscribe() {
        if (!subscribed && (inbox.isSubscribed() || !isConfirmed(inbox.confirmed())) && inbox.knowsCursor(history())) {
            subscribed = true;
            send(ClientFrame.newBuilder().setSubscribe(inbox.subscribeFrame(attached.getCursor(), attached.getHead())));
        }
    }

    /** What inbox sequences are of: a cluster that was restored or set up anew gives them again. */
    private String history() {
        return attached.getEpoch() == 0 ? clusterId : clusterId + "@" + attached.getEpoch();
    }

    /** Sends what waits, as far as the stream takes it. */
    void drain() {
        subscribe();
        flushConfirmations(nanoTime.getAsLong(), false);
        for (int i = 0; connection.isReady(); i++) {
            if (i == FRAMES_PER_TURN) {
                owner.comeBack(0);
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
            // The stored cursor is not known yet. Mark-reads wait, too: they may need what an earlier life handled to
            // be confirmed.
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
            long wait = acker.waitNanos(now);
            if (!force && wait > 0) {
                inbox.ackScheduled(true);
                owner.comeBack(wait);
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

    /** Whether the router was told that everything up to this inbox sequence is handled, if it is to be. */
    boolean isConfirmed(long handled) {
        return !inbox.mayConfirm() || !acker.isBehind(Math.min(handled, inbox.confirmed()));
    }

    /** Says goodbye; the router answers what is outstanding and ends the stream. */
    void detach() {
        flushConfirmations(nanoTime.getAsLong(), true);
        send(ClientFrame.newBuilder().setDetach(Detach.newBuilder().setForgetIncarnation(outbox.unsettled() == 0)));
        connection.finish();
    }

    /** Looks after the leader's silence, and whether what came in is handled; every few milliseconds. */
    void tick() {
        inbox.goOn();
        long now = nanoTime.getAsLong();
        boolean doubtfulNow = false;
        switch (liveness.check(now, connection.heardNanos(), connection.activeNanos(now), outbox.onStream() > 0)) {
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
        if (now - connection.sentNanos() > KEEP_ALIVE_NANOS) {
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

    /** The router did what none may; another one, or the next stream, may do better. */
    private void violated(String what) {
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
                    violated("the router sent invalid deliveries");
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
            case PONG -> {}
            case CHALLENGE, ATTACHED, KIND_NOT_SET -> LOGGER.debug("unexpected frame {}", frame.getKindCase());
        }
    }

    /** The router contradicts the inbox position. As after a restore, a stored one is dropped and a running client ends. */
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
                // Resending on a fresh stream keeps one rule for all: everything unsettled, in order, from the lowest.
                lose(refusal, run.getRefused().getLeaderAddress());
                return;
            }
            if (!outbox.settle(run, refusal)) {
                violated("outcomes do not match the requests");
                return;
            }
        }
        liveness.progressed(nanoTime.getAsLong());
        owner.onProgress();
    }

    @Override
    public void onReady(Connection from) {
        owner.comeBack(0);
    }

    @Override
    public void onEnd(Connection from, PeerLinkException why) {
        owner.onLost(this, why, "");
    }
}
