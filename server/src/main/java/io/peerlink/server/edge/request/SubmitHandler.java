package io.peerlink.server.edge.request;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.MarkRead;
import io.peerlink.protocol.v1.Request;
import io.peerlink.protocol.v1.Send;
import io.peerlink.protocol.v1.SubmitRequest;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.schema.RequestFormats;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.IdempotencyMapper;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RequestMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Conversations;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Executes single requests for clients that keep no session. Thread-safe. */
public final class SubmitHandler {

    private final CommandBatcher batcher;
    private final Signals signals;
    private final EdgeObserver observer;
    private final Executor work;
    private final int bodyBytesMax;
    private final FrameMapper mapper;
    private final UnaryAdmission admission;
    private final LinearizableReads reads;

    public SubmitHandler(
            WritePath writes,
            LinearizableReads reads,
            Signals signals,
            EdgeObserver observer,
            Executor work,
            int bodyBytesMax) {
        this.reads = reads;
        this.batcher = writes.batcher();
        this.signals = signals;
        this.observer = observer;
        this.work = work;
        this.bodyBytesMax = bodyBytesMax;
        this.mapper = writes.mapper();
        this.admission = writes.admission();
    }

    /** Completes once the request is committed. Throws, or fails with, {@link RouterException}. */
    public CompletableFuture<SubmitResponse> submit(Principal caller, SubmitRequest submit) {
        Request request = submit.getRequest();
        if (request.hasMarkRead()) {
            return reads.awaitReadIndex()
                    .thenApplyAsync(passed -> withConversationId(caller, submit), work)
                    .thenCompose(resolved -> execute(caller, resolved));
        }
        return execute(
                caller, Conversations.isDirect(request.getSend().getTo()) ? withRecipient(caller, submit) : submit);
    }

    /** Reads the state, because a name can be a peer or a group. */
    private SubmitRequest withConversationId(Principal caller, SubmitRequest submit) {
        SubmitRequest.Builder resolved = submit.toBuilder();
        MarkRead.Builder mark = resolved.getRequestBuilder().getMarkReadBuilder();
        mark.setConversation(reads.read(view -> PeerQueries.conversation(caller.peer(), view, mark.getConversation())));
        return resolved.build();
    }

    private SubmitRequest withRecipient(Principal caller, SubmitRequest submit) {
        SubmitRequest.Builder resolved = submit.toBuilder();
        Send.Builder send = resolved.getRequestBuilder().getSendBuilder();
        send.setTo(RequestMapper.conversation(send.getTo())
                .flatMap(id -> Conversations.otherSide(id, caller.peer()))
                .orElseThrow(() -> new RouterException(mapper.error(Rejection.UNKNOWN_CONVERSATION))));
        return resolved.build();
    }

    private CompletableFuture<SubmitResponse> execute(Principal caller, SubmitRequest submit) {
        Request request = submit.getRequest();
        String peer = mapper.rooms().decide(caller, request)
                ? caller.peer()
                : Permissions.require(caller, Permissions.scopeOf(request));
        validate(submit);
        admission.requireFormat(() -> RequestFormats.neededByCluster(request));
        long kibTooLarge = RequestMapper.kibTooLarge(request, bodyBytesMax);
        PeerQuota quota = request.hasSend() ? admission.admit(peer, 1 + kibTooLarge, 0) : admission.admit(peer, 0, 1);
        observer.requested(1);
        String retryHint = submit.getIdempotencyKey().isEmpty()
                ? "check whether the request took effect before you repeat it"
                : "repeat the request with the same idempotency key";
        Command command = mapper.peerRequest(caller, submit);
        return new CommandFuture<>(Outcome.Executed.class, mapper::error, retryHint)
                .submit(batcher, peer, command)
                .thenApply(executed -> {
                    List<Outcome.RequestRun> runs = List.of(new Outcome.RequestRun(0, 1, executed.result()));
                    quota.chargeDeliveries(runs);
                    signals.committed(peer, null, command, runs);
                    return mapper.response(executed.result());
                })
                .whenComplete(this::observe);
    }

    private static void validate(SubmitRequest submit) {
        if (submit.getRequest().getSend().getBodiesCount() > 1) {
            throw badRequest("a send without a session can have only one body", "send each body in its own request");
        }
        if (!submit.getRequest().getSend().getIdempotencyKey().isEmpty()) {
            throw badRequest(
                    "without a session, the idempotency key belongs in SubmitRequest.idempotency_key", "move it there");
        }
        if (!IdempotencyMapper.isValid(submit.getIdempotencyKey())) {
            throw badRequest(
                    "the idempotency key must be at most 255 printable ASCII characters",
                    "use a UUID, or a hash of the longer key");
        }
        if (!submit.getIdempotencyKey().isEmpty() && !submit.getRequest().hasSend()) {
            throw badRequest("only a send can have an idempotency key", "omit the key");
        }
    }

    private static RouterException badRequest(String message, String hint) {
        return new RouterException(ErrorCode.BAD_REQUEST, message, hint);
    }

    private void observe(@Nullable SubmitResponse response, @Nullable Throwable failure) {
        if (failure != null) {
            Error error = ErrorMapper.error(failure);
            if (error.getCode() == ErrorCode.OUTCOME_UNKNOWN) {
                observer.unknown(1);
            } else {
                observer.refused(error.getCode(), 1);
            }
        } else if (response != null && response.hasSent()) {
            observer.sent(1);
        } else {
            observer.done(1);
        }
    }
}
