package io.peerlink.server.edge.session;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.Attached;
import io.peerlink.protocol.v1.Challenge;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Hello;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.server.edge.AttachLimit;
import io.peerlink.server.edge.auth.AttachProof;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.session.SessionRegistry.SessionKey;
import io.peerlink.server.raft.LogUnavailableException;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.server.submit.Submission;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of one client stream on any transport: the handshake, the attach and the end. Once the stream is
 * attached, {@link AttachedSession} handles its frames.
 *
 * <p>The adapter calls {@link #onFrame}, {@link #onWritable}, {@link #onHalfClose} and {@link #onClosed} one at a time
 * on the transport's executor, and none of them blocks. The attach continues on a work thread and on the replies
 * thread. Any thread may call {@link #goAway} and {@link #end}. This object's lock guards {@link #state}.
 */
public final class PeerStream implements SessionCallbacks {
    private static final int PROTOCOL_VERSION = 1;
    /** Attaches share one lane of the log's queue, so that a displaced crowd does not delay the attached sessions. No name has a "~". */
    private static final String ATTACHES = "~attaches";
    /** The limit on pings before the attach, which takes at most a few seconds. */
    private static final int UNATTACHED_PINGS_MAX = 100;

    private final EdgeContext context;
    private final FrameMapper mapper;
    private final JwtLogin jwts;
    private final FrameWriter writer;
    private final @Nullable SocketAddress remote;
    private final boolean proxied;
    private final ByteString certificate;
    private final boolean movable;
    private final Future<?> attachTimeout;
    private final Runnable onDecided = this::onDecided;
    private StreamState state = new StreamState.AwaitingHello();
    private boolean registered;
    private int unattachedPings;
    private volatile long turn;
    private volatile String agent = "";

    /** Starts the attach timeout and requests the first frame. */
    public PeerStream(EdgeContext context, FrameMapper mapper, JwtLogin jwts, SessionTransport transport) {
        this.context = context;
        this.mapper = mapper;
        this.jwts = jwts;
        this.remote = transport.remoteAddress();
        this.proxied = transport.isProxied();
        this.certificate = transport.channelBinding();
        this.movable = transport.isMovable();
        this.writer = new FrameWriter(transport);
        this.attachTimeout = context.timer()
                .schedule(
                        this::onAttachTimeout,
                        context.config().limits().attachTimeout().toMillis(),
                        TimeUnit.MILLISECONDS);
        writer.requestNext();
    }

    @Override
    public void onFrame(ClientFrame frame) {
        StreamState now = state();
        switch (frame.getKindCase()) {
            case HELLO -> onHello(now, frame.getHello());
            case ATTACH -> onAttach(now, frame.getAttach());
            case REQUESTS, SUBSCRIBE, CREDIT, CURSOR_ACK, DETACH, PING, WATCH -> {
                if (now instanceof StreamState.Open open) {
                    open.session().onFrame(frame);
                } else if (frame.hasPing() && unattachedPings++ < UNATTACHED_PINGS_MAX) {
                    writer.pong(frame.getPing(), context.idlePingMs());
                    writer.requestNext();
                } else {
                    violation("send Hello and Attach before " + frame.getKindCase());
                }
            }
            case KIND_NOT_SET -> violation("the frame is malformed, empty or of an unknown kind");
        }
    }

    private void onHello(StreamState now, Hello hello) {
        if (!(now instanceof StreamState.AwaitingHello)) {
            violation("Hello must be the first frame");
            return;
        }
        if (hello.getProtocolVersion() != PROTOCOL_VERSION) {
            end(ErrorMapper.error(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "this router supports only protocol version " + PROTOCOL_VERSION,
                    "use a client of that version"));
            return;
        }
        // Without a name, the token in Attach identifies the peer.
        Optional<String> name = hello.getName().isEmpty() ? Optional.of("") : Names.canonical(hello.getName());
        if (name.isEmpty()) {
            end(ErrorMapper.error(Rejection.BAD_NAME));
            return;
        }

        Optional<String> listener = movable ? context.placement().nextListener() : Optional.empty();
        if (listener.isPresent()) {
            // Every released client follows this code to another router.
            end(ErrorMapper.notLeader(listener).toBuilder()
                    .setMessage("this router is a voter, and leaves sessions to the listeners (prefer-listeners)")
                    .setHint("connect to a listener")
                    .build());
            return;
        }
        agent = AgentLog.sanitize(hello.getAgent());
        LeaderGate gate = context.leadership();
        if (gate.isServing()
                && !gate.isStopping()
                && context.placement()
                        .delays(
                                hello,
                                gate.isLeading(),
                                context.config().self().client().toString())) {
            context.timer().schedule(() -> challenge(now, name.get()), Placement.DELAY_MS, TimeUnit.MILLISECONDS);
        } else {
            challenge(now, name.get());
        }
    }

    private void challenge(StreamState now, String name) {
        if (context.leadership().isStopping()) {
            redirect();
            return;
        }
        Optional<String> leader =
                context.leadership().leaderForAttach(context.config().routerId());
        // Challenge even during an election, so that signatures are verified before the new leader needs the CPU.
        AttachProof proof = AttachProof.challenge(context.config().clusterId(), name, certificate, context.random());
        turn = context.sessions().nextTurn();
        if (transition(now, new StreamState.AwaitingAttach(proof))) {
            writer.write(RouterFrame.newBuilder()
                    .setChallenge(Challenge.newBuilder()
                            .setNonce(proof.nonce())
                            .setClusterId(proof.clusterId())
                            .setUndecided(leader.isEmpty())
                            .setRouterId(leader.orElse(context.config().routerId())))
                    .build());
            writer.requestNext();
        }
    }

    private void redirect() {
        end(ErrorMapper.notLeader(context.leadership().otherLeaderAddress()));
    }

    private void onAttach(StreamState now, Attach attach) {
        if (!(now instanceof StreamState.AwaitingAttach awaiting)) {
            violation("Attach must follow the Challenge, once");
            return;
        }
        String name = awaiting.proof().name();
        if (name.isEmpty() && attach.getToken().isEmpty()) {
            end(ErrorMapper.error(
                    ErrorCode.BAD_NAME, "only an attach with a token may omit the name", "set the name in Hello"));
            return;
        }
        // Whether a resuming session replaces itself depends on its name.
        boolean decidable = !name.isEmpty() || attach.getResumeIncarnation() == 0;
        if (decidable && !requireRoom(name, attach)) {
            return;
        }
        if (transition(now, new StreamState.Proving(awaiting.proof()))) {
            try {
                context.work().execute(() -> checkProof(awaiting.proof(), attach));
            } catch (RejectedExecutionException e) {
                end(ErrorMapper.error(ErrorCode.OVERLOADED, "too many clients are attaching", "try again"));
            }
        }
    }

    /** Ends the stream and returns false if the router or the peer has too many sessions. */
    private boolean requireRoom(String name, Attach attach) {
        if (!context.sessions().hasRoom(new SessionKey(name, attach.getResumeIncarnation()))) {
            endAsFull();
            return false;
        }
        // A resuming session may replace itself, so it is exempt from this check.
        if (attach.getResumeIncarnation() == 0 && !context.sessions().hasRoomFor(name)) {
            end(context.sessions().tooMany());
            return false;
        }
        return true;
    }

    private void endAsFull() {
        end(context.sessions().full(!context.placement().othersAccept()));
    }

    private void checkProof(AttachProof proof, Attach attach) {
        if (!(state() instanceof StreamState.Proving proving)) {
            // The client gave up while this task was queued.
            return;
        }
        // A token is verified later, once this router serves.
        Optional<ErrorCode> fault = attach.getToken().isEmpty() ? proof.verify(attach) : Optional.empty();
        if (fault.isPresent()) {
            end(ErrorMapper.error(
                    fault.get(),
                    fault.get() == ErrorCode.BAD_KEY ? "not an Ed25519 public key" : "the signature does not match",
                    "see Attach in session.proto for what to sign; a proxy must not terminate TLS"));
            return;
        }
        if (transition(proving, new StreamState.AwaitingLeader(proof.name(), attach))) {
            context.leadership().whenServingOrStopping(onDecided);
        }
    }

    private void onDecided() {
        if (!(state() instanceof StreamState.AwaitingLeader waiting)) {
            return;
        }
        if (!context.leadership().isServing() || context.leadership().isStopping()) {
            redirect();
            return;
        }
        Attach attach = waiting.attach();
        if (attach.getToken().isEmpty()) {
            // The signature was verified before, and the state machine checks that the key is the registered one.
            onAuthenticated(waiting, Principal.ofKey(waiting.name()));
            return;
        }
        try {
            var _ = authenticate(waiting.name(), attach)
                    .thenAccept(caller -> onAuthenticated(waiting, caller))
                    .exceptionally(failure -> {
                        end(ErrorMapper.error(failure));
                        return null;
                    });
        } catch (LogUnavailableException e) {
            goAway("the router is shutting down", Optional.empty());
        }
    }

    private CompletableFuture<Principal> authenticate(String name, Attach attach) {
        Optional<String> expected = name.isEmpty() ? Optional.empty() : Optional.of(name);
        if (jwts.handles(attach.getToken())) {
            return jwts.authenticate(attach.getToken(), expected, attach.getInviteCodeBytes(), remote);
        }
        return context.tokens()
                .verify(attach.getToken(), context.batcher().clockMs(), context.work())
                .thenApply(holder -> holder.filter(
                                caller -> expected.map(caller.peer()::equals).orElse(true))
                        .orElseThrow(() -> new RouterException(mapper.error(Rejection.BAD_TOKEN))));
    }

    private void onAuthenticated(StreamState.AwaitingLeader waiting, Principal caller) {
        if (waiting.name().isEmpty() && !requireRoom(caller.peer(), waiting.attach())) {
            return;
        }
        // Attaches share a log entry, so a burst would pass a mere check before any of its sessions counts.
        if (!context.sessions()
                .reserve(new SessionKey(caller.peer(), waiting.attach().getResumeIncarnation()))) {
            endAsFull();
            return;
        }
        // A revocation can be applied after OpenSession but before its outcome arrives, so the stream is indexed first.
        CredentialHolders.Holder holder = context.sessions().holders().add(caller, this::onAccessEnded);
        if (transition(waiting, new StreamState.Attaching(caller, holder))) {
            open(caller, waiting.attach());
        } else {
            holder.release();
            context.sessions().unreserve();
        }
    }

    private void onAccessEnded(Rejection reason) {
        if (state() instanceof StreamState.Open) {
            end(ErrorMapper.error(reason));
        } else {
            // The stream may hold the credential that replaced the revoked one. The next attach decides.
            goAway("the peer's credentials changed during the attach", Optional.empty());
        }
    }

    private void open(Principal caller, Attach attach) {
        String name = caller.peer();
        boolean byKey = caller.isKey();
        Optional<AttachLimit> exceeded = byKey
                ? context.limits().attaches().admit(remote, name, attach.getPublicKey())
                : context.limits().attaches().admitPeer(remote, name);
        if (exceeded.isPresent()) {
            context.observer().attachLimited(exceeded.get());
            end(ErrorMapper.error(exceeded.get(), context.config().limits()));
            return;
        }
        // Submit both commands in one entry. This saves a round trip, and the registration cannot be lost while the
        // session command
        // survives.
        List<Submission> steps = new ArrayList<>();
        if (byKey && attach.getRegister()) {
            steps.add(new Submission(mapper.registerPeer(name, attach, proxied), new AttachStep(outcome -> {
                registered = outcome instanceof Outcome.Registered fresh && fresh.created();
            })));
        }
        steps.add(new Submission(mapper.openSession(caller, attach), new AttachStep(outcome -> {
            if (outcome instanceof Outcome.SessionOpened opened) {
                attached(opened);
            }
        })));
        context.batcher().submit(ATTACHES, steps);
    }

    private void attached(Outcome.SessionOpened opened) {
        if (!(state() instanceof StreamState.Attaching before)) {
            return;
        }
        AttachedSession session = new AttachedSession(
                context, mapper, writer, before.caller().inSession(opened.incarnation()), this::onClosed);
        SessionKey key = session.key();
        before.holder().attached(opened.incarnation());
        if (!transition(before, new StreamState.Open(session, before.holder()))) {
            return;
        }
        attachTimeout.cancel(false);
        context.limits().connections().attached(remote, key.peer());
        context.limits().connections().countSessions(remote, 1);
        Optional<String> given = context.sessions().add(key, this);
        context.sessions().unreserve();
        if (given.isEmpty()) {
            return;
        }
        String token = given.get();
        session.begin(token, opened.lastSequence());
        if (state() instanceof StreamState.Ended) {
            // The stream ended concurrently, before the session was in the registry and could be removed.
            context.sessions().remove(key, token, this);
            return;
        }
        if (!context.leadership().isServing()) {
            // The router stopped serving before this session was in the registry, so it has not been sent GoingAway.
            goAway("this router no longer serves clients", context.leadership().otherLeaderAddress());
            return;
        }
        context.sessions().agents().attached(key.peer(), key.incarnation(), agent);
        writer.write(RouterFrame.newBuilder()
                .setAttached(attachedFrame(opened, before.caller(), token))
                .build());
        writer.requestNext();
    }

    private Attached attachedFrame(Outcome.SessionOpened opened, Principal caller, String token) {
        var limits = context.config().limits();
        String self = context.config().routerId();
        return Attached.newBuilder()
                .setName(caller.peer())
                .addAllScopes(Scope.names(caller.scopes()))
                .setIncarnation(opened.incarnation())
                .setLastSequence(opened.lastSequence())
                .setCursor(opened.cursor())
                .setHead(opened.head())
                .setEpoch(opened.epoch())
                .setSessionToken(token)
                .setTerm(opened.term())
                .setRouterId(opened.leader())
                .setServingRouterId(self)
                .setBodyBytesMax(limits.bodyBytes())
                .setUnsettledRequestsMax(limits.unsettledRequests())
                .setTtlMsMax(limits.ttl().toMillis())
                .setRegistered(registered)
                .setIdlePingMs(context.idlePingMs())
                .setSupportedFormat(Formats.NEWEST)
                .addAllRouterAddresses(context.members().get())
                .build();
    }

    /** Handles the outcome of an attach command. A rejection or an unknown outcome ends the stream. */
    private final class AttachStep implements OutcomeCallback {
        private final java.util.function.Consumer<Outcome> next;

        private AttachStep(java.util.function.Consumer<Outcome> next) {
            this.next = next;
        }

        @Override
        public void onOutcome(Outcome outcome) {
            if (outcome instanceof Outcome.Refused refused) {
                end(mapper.error(refused.rejection()));
            } else {
                next.accept(outcome);
            }
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            goAway(reason, leaderAddress);
        }
    }

    /** Returns the session's peer, or empty unless the stream is attached. */
    Optional<Principal> principal() {
        return state() instanceof StreamState.Open open
                ? Optional.of(open.session().principal())
                : Optional.empty();
    }

    boolean isMovable() {
        return movable;
    }

    void sendKeepAlive() {
        if (state() instanceof StreamState.Open open) {
            open.session().sendKeepAlive();
        }
    }

    /** Ends the stream because this router cannot serve it any longer. */
    void goAway(String reason, Optional<String> leaderAddress) {
        writer.goAway(reason, leaderAddress);
        onClosed();
    }

    /** Ends the stream with an error. */
    void end(Error error) {
        if (!(state() instanceof StreamState.Ended)) {
            context.observer().ended(error.getCode());
        }
        writer.end(error);
        onClosed();
    }

    private void violation(String message) {
        end(ErrorMapper.error(ErrorCode.PROTOCOL_VIOLATION, message, "see session.proto"));
    }

    @Override
    public void onWritable() {
        writer.onWritable();
        if (state() instanceof StreamState.Open open) {
            open.session().onWritable();
        }
    }

    private void onAttachTimeout() {
        StreamState now = state();
        if (now instanceof StreamState.Attaching) {
            // The client responded in time. The delay is in this router or in replication.
            goAway("timed out while opening the session", Optional.empty());
        } else if (!(now instanceof StreamState.Open)) {
            context.observer().attachTimedOut();
            // Not a protocol violation, which clients treat as fatal. A client whose process or network stalled may
            // retry.
            goAway("the client did not attach in time (limits.attach-timeout)", Optional.empty());
        }
    }

    @Override
    public void onHalfClose() {
        if (state() instanceof StreamState.Open open) {
            open.session().detach(false);
        } else {
            writer.end();
            onClosed();
        }
    }

    /** Releases the session after the stream has ended for any reason. Idempotent and thread-safe. */
    @Override
    public void onClosed() {
        StreamState before;
        synchronized (this) {
            before = state;
            state = new StreamState.Ended();
        }
        attachTimeout.cancel(false);
        context.leadership().forget(onDecided);
        switch (before) {
            case StreamState.Attaching attaching -> {
                attaching.holder().release();
                context.sessions().unreserve();
            }
            case StreamState.Open open -> {
                open.holder().release();
                context.limits().connections().countSessions(remote, -1);
                open.session().close();
                context.sessions().remove(open.session().key(), open.session().token(), this);
            }
            case null, default -> {}
        }
    }

    /** Returns the position of this stream's challenge in the order of {@link SessionRegistry#nextTurn}. */
    long turn() {
        return turn;
    }

    private synchronized StreamState state() {
        return state;
    }

    @SuppressWarnings("ReferenceEquality") // each state is a distinct object
    private synchronized boolean transition(StreamState from, StreamState to) {
        if (state != from) {
            return false;
        }
        state = to;
        return true;
    }
}
