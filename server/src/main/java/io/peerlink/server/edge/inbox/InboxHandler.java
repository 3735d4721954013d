package io.peerlink.server.edge.inbox;

import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AcknowledgeResponse;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.EdgeContext;
import io.peerlink.server.edge.session.UnaryAdmission;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Serves {@code Receive} and {@code Acknowledge}. Both throw, or fail with, {@link RouterException}. Any thread. */
public final class InboxHandler {
    private static final int WAIT_MS_MAX = 60_000;
    private static final int PAGE_DEFAULT = 100;
    private static final int PAGE_MAX = 1_000;

    private final EdgeContext context;
    private final FrameMapper mapper;
    private final QueryHandler queries;
    private final LinearizableReads reads;
    private final UnaryAdmission admission;

    public InboxHandler(EdgeContext context, FrameMapper mapper, QueryHandler queries, LinearizableReads reads) {
        this.context = context;
        this.mapper = mapper;
        this.queries = queries;
        this.reads = reads;
        this.admission = new UnaryAdmission(context, mapper);
    }

    /**
     * Returns the next items of the caller's inbox.
     *
     * @param closed completes when the client has read the response or has gone
     * @param authenticate verifies the caller's credential again
     */
    public CompletableFuture<ReceiveResponse> receive(
            Principal caller,
            ReceiveRequest request,
            CompletableFuture<Void> closed,
            Supplier<CompletableFuture<Principal>> authenticate) {
        boolean receiptsOnly = request.getReceiptsOnly() || !caller.has(Scope.RECEIVE);
        requireScope(caller, receiptsOnly);
        if (Integer.toUnsignedLong(request.getWaitMs()) > WAIT_MS_MAX) {
            throw new RouterException(ErrorCode.BAD_REQUEST, "the wait must be at most 60 s", "");
        }
        Optional<InboxCursor> after = Optional.of(request.getAfter())
                .filter(text -> !text.isEmpty())
                .map(text -> InboxCursor.parse(caller.peer(), text));
        if (after.isPresent() && after.get().receiptsOnly() != receiptsOnly) {
            throw InboxCursor.refusal(
                    receiptsOnly
                            ? "the cursor comes from a read that included messages"
                            : "the cursor comes from a read of receipts only");
        }
        long asked = Integer.toUnsignedLong(request.getPageSize());
        int entriesMax = asked == 0 ? PAGE_DEFAULT : (int) Math.min(asked, PAGE_MAX);
        LongPoll.Request poll = new LongPoll.Request(after, receiptsOnly, entriesMax, request.getWaitMs());
        return new LongPoll(context, queries, caller, poll, closed).start(authenticate);
    }

    /** Completes once the acknowledgement is committed. */
    public CompletableFuture<AcknowledgeResponse> acknowledge(Principal caller, AcknowledgeRequest request) {
        InboxCursor cursor = InboxCursor.parse(caller.peer(), request.getCursor());
        requireScope(caller, cursor.receiptsOnly());
        admission.admitAcknowledgement(caller.peer());
        return CompletableFuture.supplyAsync(
                        () -> reads.read(view -> {
                            cursor.verify(caller.peer(), view);
                            return cursor;
                        }),
                        context.work())
                .thenCompose(verified -> advance(caller.peer(), verified, -1));
    }

    /** One command confirms a bounded number of entries. A receipts-only cursor stops before an undelivered message. */
    private CompletableFuture<AcknowledgeResponse> advance(String peer, InboxCursor cursor, long reached) {
        return new CommandFuture<>(Outcome.CursorAdvanced.class, mapper::error, "the request is safe to repeat")
                .submit(context.batcher(), peer, mapper.advanceCursor(peer, cursor.sequence(), cursor.receiptsOnly()))
                .thenCompose(advanced -> advanced.cursor() < cursor.sequence() && advanced.cursor() > reached
                        ? advance(peer, cursor, advanced.cursor())
                        : CompletableFuture.completedFuture(AcknowledgeResponse.getDefaultInstance()));
    }

    private static void requireScope(Principal caller, boolean receiptsOnly) {
        if (!(receiptsOnly && caller.has(Scope.SEND))) {
            Permissions.require(caller, Scope.RECEIVE);
        }
    }
}
