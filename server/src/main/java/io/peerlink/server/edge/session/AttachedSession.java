package io.peerlink.server.edge.session;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.Credit;
import io.peerlink.protocol.v1.CursorAck;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.protocol.v1.RouterFrame;
import io.peerlink.protocol.v1.Watch;
import io.peerlink.schema.RequestFormats;
import io.peerlink.server.dispatch.DeliverySink;
import io.peerlink.server.dispatch.InboxPump;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.CommandWriter;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RequestMapper;
import io.peerlink.server.edge.session.SessionRegistry.SessionKey;
import io.peerlink.server.submit.OutcomeCallback;
import io.peerlink.statemachine.Formats;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Outcome.RequestResult;
import io.peerlink.statemachine.Outcome.RequestRun;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView.InboxFilter;
import io.peerlink.statemachine.StateView.InboxPage;
import io.peerlink.statemachine.StateView.InboxRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles the frames of one attached session: it submits requests to the log, returns their outcomes, pushes deliveries
 * within the client's credit and submits confirmations.
 *
 * <p>Frames and outcomes run on the transport's executor, and pushes run on a pump thread. The limit on unsettled
 * requests, the coalescing of confirmations and the credit bound its memory.
 */
final class AttachedSession implements DeliverySink {
    private static final int REQUESTS_PER_FRAME_MAX = 1_000;
    private static final long CREDIT_MAX = 1_000_000;
    /** The longest wait of a message's confirmation for a shared entry. It delays the sender's {@code DELIVERED}. */
    private static final long MESSAGE_ACK_WAIT_MS = 30;
    /** The same for receipts and notices, whose confirmations nobody sees. */
    private static final long RECEIPT_ACK_WAIT_MS = 250;

    private final EdgeContext context;
    private final FrameMapper mapper;
    private final FrameWriter writer;
    private final Principal principal;
    private final SessionKey key;
    private final Runnable onEnd;
    private final SessionSignals signals;
    private final AtomicInteger unsettled = new AtomicInteger();

    private volatile String token = "";
    private volatile long lastSequenceAtAttach;
    private volatile @Nullable InboxPump pump;
    private volatile boolean detaching;
    private volatile boolean closed;
    private boolean receiptsOnly;
    /** Records pushed pages for metrics. It is set before the pump starts. */
    private Consumer<InboxPage> pages = page -> {};

    private final CursorAcks acks = new CursorAcks(new AckLog());
    private volatile long pushedUpTo;
    /** The end of the last pushed page that had a message. */
    private volatile long messagesUpTo;

    /**
     * @param onEnd called when the session ends the stream by itself
     */
    AttachedSession(EdgeContext context, FrameMapper mapper, FrameWriter writer, Principal principal, Runnable onEnd) {
        this.context = context;
        this.mapper = mapper;
        this.writer = writer;
        this.principal = principal;
        this.key = new SessionKey(principal.peer(), principal.incarnation());
        this.onEnd = onEnd;
        this.signals = new SessionSignals(context.signals(), principal, writer);
    }

    Principal principal() {
        return principal;
    }

    SessionKey key() {
        return key;
    }

    String token() {
        return token;
    }

    /** Starts the session. {@code lastSequence} is the last request that this incarnation executed before the attach. */
    void begin(String token, long lastSequence) {
        this.token = token;
        this.lastSequenceAtAttach = lastSequence;
        signals.open();
    }

    void onFrame(ClientFrame frame) {
        switch (frame.getKindCase()) {
            case REQUESTS -> {
                onRequests(frame.getRequests());
                return;
            }
            case SUBSCRIBE -> {
                InboxPump.Subscription wanted = FrameMapper.subscription(key.peer(), frame.getSubscribe());
                onSubscribe(wanted, frame.getSubscribe().getCredit());
                if (wanted.lastReceived().isPresent()) {
                    // The next frame may be a confirmation, so it is read only after the pump has verified the
                    // position.
                    return;
                }
            }
            case WATCH -> {
                onWatch(frame.getWatch());
                return;
            }
            case CREDIT -> onCredit(frame.getCredit());
            case CURSOR_ACK -> onCursorAck(frame.getCursorAck());
            case DETACH -> detach(frame.getDetach().getForgetIncarnation());
            case PING -> writer.pong(frame.getPing(), context.idlePingMs());
            case HELLO, ATTACH, KIND_NOT_SET ->
                throw new IllegalStateException("PeerStream handles " + frame.getKindCase());
        }
        resumeReadingAfter(quota().otherFrame());
    }

    private void onWatch(Watch watch) {
        signals.watch(watch).whenComplete((done, failure) -> {
            if (failure != null) {
                endWith(ErrorMapper.error(failure));
            } else {
                // Each watched peer or channel costs a read.
                quota().chargeRequests((long) watch.getPresenceOfCount() + watch.getChannelsCount(), 1);
                resumeReadingAfter(quota().pauseNanos());
            }
        });
    }

    private void resumeReadingAfter(long pauseNanos) {
        // Read the next frame only when the queue has room, so that back-pressure reaches the client through the
        // transport.
        if (pauseNanos > 0) {
            context.timer().schedule(this::resumeReading, pauseNanos, TimeUnit.NANOSECONDS);
        } else {
            resumeReading();
        }
    }

    /** Looks up the peer's quota. Doing so on each use keeps it cached while the session is active. */
    private PeerQuota quota() {
        return context.limits().sends().of(key.peer());
    }

    private void resumeReading() {
        context.batcher().whenRoom(key.peer(), writer::requestNext);
    }

    /**
     * The request counts of one frame.
     *
     * @param sends the number of requests that are messages
     */
    private record RequestCounts(int requests, int sends, long kibTooLarge) {
        static RequestCounts of(Requests frame, int bodyBytesMax) {
            int requests = 0;
            int sends = 0;
            long tooLarge = 0;
            for (Request request : frame.getRequestsList()) {
                int sequences = RequestMapper.sequences(request);
                requests += sequences;
                sends += request.hasSend() ? sequences : 0;
                tooLarge += RequestMapper.kibTooLarge(request, bodyBytesMax);
            }
            return new RequestCounts(requests, sends, tooLarge);
        }
    }

    private void onRequests(Requests frame) {
        if (context.batcher().isOverfull()) {
            // The client reconnects and resends. Requests that were already executed are deduplicated.
            goAway("too many commands are waiting for the log (raft.waiting-bytes)", Optional.empty());
            return;
        }
        RequestCounts counts = RequestCounts.of(frame, context.config().limits().bodyBytes());
        if (counts.requests() == 0 || counts.requests() > REQUESTS_PER_FRAME_MAX) {
            refuse(ErrorCode.PROTOCOL_VIOLATION, "a frame must hold 1 to " + REQUESTS_PER_FRAME_MAX + " requests");
        } else if (unsettled.addAndGet(counts.requests())
                > context.config().limits().unsettledRequests()) {
            refuse(
                    ErrorCode.WINDOW_EXCEEDED,
                    "too many requests in flight"
                            + ErrorMapper.limit(
                                    context.config().limits().unsettledRequests(), "limits.unsettled-requests"));
        } else if (frame.getRequestsList().stream().anyMatch(Request::hasMarkRead)) {
            // The mark must cover exactly what was confirmed before it in stream order.
            acks.runAfterAcks(() -> execute(frame, counts));
        } else {
            execute(frame, counts);
        }
    }

    private void execute(Requests frame, RequestCounts counts) {
        context.observer().requested(counts.requests());
        Optional<Rejection> overdrawn = quota().refusal();
        // Refused sends are almost free unless they are large. Other requests are executed even if the peer is over its
        // limit.
        quota().chargeRequests(
                        (overdrawn.isPresent() ? 0 : counts.sends()) + counts.kibTooLarge(),
                        counts.requests() - counts.sends());
        if (frame.getRequestsList().stream().anyMatch(this::isTooNew)) {
            submitOneByOne(frame, overdrawn);
        } else {
            submit(frame, overdrawn);
        }
        resumeReadingAfter(quota().pauseNanos());
    }

    private boolean isTooNew(Request request) {
        int inForce = context.format().inForce();
        return inForce < Formats.NEWEST && inForce < RequestFormats.neededByCluster(request);
    }

    private void submit(Requests frame, Optional<Rejection> overdrawn) {
        for (Command command : mapper.requests(principal, frame, overdrawn)) {
            context.batcher().submit(key.peer(), command, new RequestsOutcome(command, mapper::outcomes));
        }
    }

    /** Refuses the requests that need a newer cluster format, and submits the others. */
    private void submitOneByOne(Requests frame, Optional<Rejection> overdrawn) {
        long sequence = frame.getFirstSequence();
        for (Request request : frame.getRequestsList()) {
            Requests single = Requests.newBuilder()
                    .setFirstSequence(sequence)
                    .setLowestUnsettled(frame.getLowestUnsettled())
                    .addRequests(request)
                    .build();
            if (isTooNew(request)) {
                Error error = ErrorMapper.upgradePending(RequestFormats.neededByCluster(request), context.format());
                Command refusal = mapper.tooNew(principal, single);
                context.batcher()
                        .submit(
                                key.peer(),
                                refusal,
                                new RequestsOutcome(refusal, runs -> mapper.tooNewOutcome(runs, error)));
            } else {
                submit(single, overdrawn);
            }
            sequence += RequestMapper.sequences(request);
        }
    }

    /** Runs on the connection's event loop, so that the client receives outcomes in log order. */
    private abstract class SessionOutcome implements OutcomeCallback {
        @Override
        public final Executor executor() {
            return writer.eventLoop();
        }
    }

    private final class RequestsOutcome extends SessionOutcome {
        private final Command command;
        private final int count;
        private final Function<List<RequestRun>, RouterFrame> reply;

        private RequestsOutcome(Command command, Function<List<RequestRun>, RouterFrame> reply) {
            this.reply = reply;
            this.command = command;
            this.count = CommandWriter.sequences(command.getSessionRequests());
        }

        @Override
        public void onOutcome(Outcome outcome) {
            switch (outcome) {
                case Outcome.Settled settled -> {
                    writer.write(reply.apply(settled.runs()));
                    Outcome.Settled done = settled.after(lastSequenceAtAttach);
                    quota().chargeDeliveries(done.runs());
                    done.runs().forEach(AttachedSession.this::observe);
                    signals.committed(command, done.runs());
                }
                case Outcome.Refused refused -> {
                    Error error = mapper.error(refused.rejection());
                    context.observer().refused(error.getCode(), count);
                    endWith(error);
                }
                default -> {}
            }
            if (unsettled.addAndGet(-count) == 0 && detaching) {
                writer.end();
            }
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            context.observer().unknown(count);
            goAway(reason, leaderAddress);
        }
    }

    private void observe(RequestRun run) {
        switch (run.result()) {
            case RequestResult.Sent _ -> context.observer().sent(run.count());
            case RequestResult.Refused refused ->
                context.observer().refused(mapper.error(refused.rejection()).getCode(), run.count());
            default -> context.observer().done(run.count());
        }
    }

    private void onSubscribe(InboxPump.Subscription wanted, int credit) {
        if (pump != null) {
            refuse(ErrorCode.PROTOCOL_VIOLATION, "this stream is already subscribed");
            return;
        }
        if (credit == 0) {
            refuse(ErrorCode.PROTOCOL_VIOLATION, "the credit must be at least 1");
            return;
        }
        receiptsOnly = wanted.filter() == InboxFilter.RECEIPTS;
        if (!principal.has(Scope.RECEIVE) && !(receiptsOnly && principal.has(Scope.INTERACT))) {
            endWith(Permissions.missing(Scope.RECEIVE));
            return;
        }
        pages = context.observer().subscribed();
        InboxPump started = context.dispatcher().subscribe(wanted, this);
        pump = started;
        if (closed) {
            // Another thread closed the session before the pump was visible to it.
            context.dispatcher().unsubscribe(started);
        }
        started.addCredit(credit(credit));
    }

    private void onCredit(Credit granted) {
        InboxPump current = pump;
        if (current == null) {
            notSubscribed();
        } else {
            current.addCreditBytes(FrameMapper.unsigned(granted.getBytes()));
            current.addCredit(credit(granted.getDeliveries()));
        }
    }

    /** Converts a uint32 credit and caps it. */
    private static long credit(int deliveries) {
        return Math.min(Integer.toUnsignedLong(deliveries), CREDIT_MAX);
    }

    private void onCursorAck(CursorAck ack) {
        long sequence = FrameMapper.unsigned(ack.getInboxSequence());
        InboxPump current = pump;
        if (current == null) {
            notSubscribed();
        } else {
            current.confirmed(sequence);
            acks.add(sequence, sequence <= pushedUpTo);
        }
    }

    private final class AckLog implements CursorAcks.Log {
        private volatile long submittedUpTo;

        @Override
        public void submit(long sequence, boolean mayWait) {
            long waitMs = messagesUpTo > submittedUpTo ? MESSAGE_ACK_WAIT_MS : RECEIPT_ACK_WAIT_MS;
            submittedUpTo = Math.min(sequence, pushedUpTo);
            Command confirmation = mapper.advanceCursor(principal, sequence, receiptsOnly);
            context.batcher()
                    .submitConfirmation(
                            key.peer(), confirmation, new AckOutcome(sequence), mayWait && !closed ? waitMs : 0);
        }

        @Override
        public void release() {
            context.batcher().releaseConfirmation(key.peer());
        }
    }

    private final class AckOutcome extends SessionOutcome {
        private final long sequence;

        private AckOutcome(long sequence) {
            this.sequence = sequence;
        }

        @Override
        public void onOutcome(Outcome outcome) {
            switch (outcome) {
                case Outcome.CursorAdvanced advanced -> {
                    if (advanced.cursor() < sequence) {
                        // The client's frames, including pings, may have to wait until the ack completes.
                        writer.heartbeat();
                    }
                    acks.advanced(sequence, advanced.cursor());
                }
                case Outcome.Refused refused -> {
                    switch (refused.rejection()) {
                        case BAD_TOKEN, WRONG_KEY, SUSPENDED -> endWith(mapper.error(refused.rejection()));
                        // A session that erased its own peer must get that response before it ends.
                        case ERASED -> {}
                        default -> sendError(mapper.error(refused.rejection()));
                    }
                    acks.ended();
                }
                default -> {}
            }
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            goAway(reason, leaderAddress);
        }
    }

    private void notSubscribed() {
        sendError(
                ErrorMapper.error(ErrorCode.NOT_SUBSCRIBED, "no subscription on this stream", "send Subscribe first"));
    }

    private void sendError(Error error) {
        writer.write(RouterFrame.newBuilder().setError(error).build());
    }

    /**
     * Ends the session once its requests are settled.
     *
     * @param forget also forget the incarnation
     */
    void detach(boolean forget) {
        detaching = true;
        close();
        if (forget) {
            // The command follows the requests in the log, so the client receives their outcomes first.
            context.batcher()
                    .submit(key.peer(), mapper.closeSession(key.peer(), key.incarnation()), new CloseOutcome());
        } else if (unsettled.get() == 0) {
            writer.end();
        }
    }

    private final class CloseOutcome extends SessionOutcome {
        @Override
        public void onOutcome(Outcome outcome) {
            writer.end();
        }

        @Override
        public void onUnknown(String reason, Optional<String> leaderAddress) {
            goAway(reason, leaderAddress);
        }
    }

    /** Keeps a client that waits for outcomes from looking for another router. */
    void sendKeepAlive() {
        if (unsettled.get() > 0 && writer.isWritable() && writer.acceptsHeartbeats()) {
            writer.heartbeat();
        }
    }

    void onWritable() {
        InboxPump current = pump;
        if (current != null) {
            current.wake();
        }
    }

    @Override
    public boolean isReady() {
        return writer.isWritable();
    }

    @Override
    public void push(InboxPage page) {
        if (page.hasMessages()) {
            messagesUpTo = page.upToSequence();
        }
        pushedUpTo = page.upToSequence();
        writer.write(mapper.deliveries(page, context.batcher().clockMs()));
        pages.accept(page);
    }

    @Override
    public Executor eventLoop() {
        return writer.eventLoop();
    }

    @Override
    public void pushEnded(List<InboxRange> ranges) {
        writer.write(mapper.ended(ranges, pushedUpTo));
    }

    @Override
    public void verified(boolean sameHistory) {
        if (sameHistory) {
            resumeReadingAfter(quota().otherFrame());
        } else {
            endWith(ErrorMapper.error(
                    ErrorCode.CLUSTER_CHANGED,
                    "the inbox does not hold the entry that this client received last: the routers returned to an earlier copy of their data",
                    "forget the inbox position and subscribe again"));
        }
    }

    @Override
    public void fail(RuntimeException cause) {
        goAway("this router failed to read the inbox", Optional.empty());
    }

    private void goAway(String reason, Optional<String> leaderAddress) {
        writer.goAway(reason, leaderAddress);
        onEnd.run();
    }

    private void refuse(ErrorCode code, String message) {
        endWith(ErrorMapper.error(code, message, "see session.proto"));
    }

    private void endWith(Error error) {
        context.observer().ended(error.getCode());
        writer.end(error);
        onEnd.run();
    }

    /** Stops pushing, and submits a confirmation that still waits, so that the peer's next session does not get the entries again. */
    void close() {
        closed = true;
        context.batcher().releaseConfirmation(key.peer());
        signals.close();
        InboxPump current = pump;
        if (current != null) {
            context.dispatcher().unsubscribe(current);
        }
    }
}
