package io.peerlink.server.edge.withdraw;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.ErasePeer;
import io.peerlink.protocol.v1.ErasePeerRequest;
import io.peerlink.protocol.v1.EraseSelfRequest;
import io.peerlink.protocol.v1.EraseSelfResponse;
import io.peerlink.protocol.v1.Erasure;
import io.peerlink.protocol.v1.ErasureState;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.WithdrawMapper;
import io.peerlink.server.edge.session.SessionRegistry;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.logging.RepeatLimiter;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Effect;
import io.peerlink.statemachine.ErasureView;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts erasures and reports their progress. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class ErasureHandler {
    private static final Logger LOGGER = LoggerFactory.getLogger(ErasureHandler.class);
    private static final long CALLER_GRACE_MS = 500;

    private final WritePath writes;
    private final SessionRegistry sessions;
    private final LinearizableReads reads;
    private final Executor work;
    private final ScheduledExecutorService timer;

    public ErasureHandler(
            WritePath writes,
            SessionRegistry sessions,
            LinearizableReads reads,
            Executor work,
            ScheduledExecutorService timer) {
        this.timer = timer;
        this.writes = writes;
        this.sessions = sessions;
        this.reads = reads;
        this.work = work;
    }

    public CompletableFuture<EraseSelfResponse> eraseSelf(Principal caller, EraseSelfRequest request) {
        String peer = caller.peer();
        if (Names.canonical(request.getConfirm()).filter(peer::equals).isEmpty()) {
            throw new RouterException(
                    ErrorCode.BAD_REQUEST,
                    "an erasure must be confirmed with your own name",
                    "set confirm to " + peer + " if you mean to erase this peer");
        }
        writes.admission().admit(peer, 0, 1);
        return erase(peer, WithdrawMapper.eraseSelf(caller)).thenApply(done -> {
            endCallerSoon(sessions, timer, peer);
            return EraseSelfResponse.getDefaultInstance();
        });
    }

    /** Ends the session that erased its own peer. A client abandons its calls when its session ends, so the response must come first. */
    public static void endCallerSoon(SessionRegistry sessions, ScheduledExecutorService timer, String peer) {
        timer.schedule(
                () -> sessions.end(Effect.AccessEnded.ofPeer(peer, 0, Rejection.ERASED)),
                CALLER_GRACE_MS,
                TimeUnit.MILLISECONDS);
    }

    /**
     * Erases any peer for an authenticated operator.
     *
     * @param waitingFor supplies the routers that have not finished the pending purge
     */
    public CompletableFuture<Erasure> eraseAsOperator(
            String operator, ErasePeerRequest request, Supplier<List<String>> waitingFor) {
        String peer = Names.require(request.getPeer());
        Command command = WithdrawMapper.eraseAsOperator(operator, peer, request.getPurgeNow());
        return erase(CommandBatcher.ROUTER, command)
                .thenComposeAsync(done -> reads.awaitReadIndex(), work)
                .thenApplyAsync(proven -> reads.read(view -> progress(view, peer, waitingFor.get())), work);
    }

    private CompletableFuture<Void> erase(String source, Command erasure) {
        ErasePeer command = erasure.getErasePeer();
        String peer = command.getCaller().getPeer();
        return new CommandFuture<>(
                        Outcome.Done.class,
                        writes.mapper()::error,
                        "repeat the request; the peer's own credential fails once it is erased")
                .submit(writes.batcher(), source, erasure)
                .thenAccept(done -> LOGGER.info(
                        RepeatLimiter.EXEMPT,
                        "erasing peer {} at the request of {}",
                        peer,
                        command.getOperator().isEmpty() ? "the peer" : "operator " + command.getOperator()));
    }

    public static Erasure progress(StateView view, String name, List<String> waitingFor) {
        String peer = Names.require(name);
        ErasureView.Erasure erasure = view.erasures()
                .erasure(peer)
                .orElseThrow(() -> new RouterException(
                        ErrorCode.UNKNOWN_NAME, "no erasure was requested for this name", "check the spelling"));
        return Erasure.newBuilder()
                .setPeer(peer)
                .setState(ErasureState.valueOf("ERASURE_" + erasure.state()))
                .setRequestedAtMs(erasure.requestedAtMs())
                .setDeletedAtMs(erasure.deletedAtMs())
                .addAllWaitingFor(erasure.state() == ErasureView.ErasureState.DELETED ? waitingFor : List.of())
                .build();
    }
}
