package io.peerlink.server.edge.inbox;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.AcknowledgeRequest;
import io.peerlink.protocol.v1.AcknowledgeResponse;
import io.peerlink.protocol.v1.AwaitReplyRequest;
import io.peerlink.protocol.v1.AwaitReplyResponse;
import io.peerlink.protocol.v1.ReceiveRequest;
import io.peerlink.protocol.v1.ReceiveResponse;
import io.peerlink.protocol.v1.RejectRequest;
import io.peerlink.protocol.v1.RejectResponse;
import io.peerlink.protocol.v1.SubmitResponse;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.ChatMapper;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.Authenticator;
import io.peerlink.server.edge.session.PollContext;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

/** Serves the unary calls on a peer's inbox. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class InboxHandler {
    private static final long POLL_RECORD_MS = Duration.ofDays(1).toMillis();

    private final CommandBatcher batcher;
    private final PollContext polls;
    private final EdgeObserver observer;
    private final Executor work;
    private final FrameMapper mapper;
    private final QueryHandler queries;
    private final LinearizableReads reads;
    private final UnaryAdmission admission;

    public InboxHandler(
            WritePath writes,
            PollContext polls,
            QueryHandler queries,
            LinearizableReads reads,
            EdgeObserver observer,
            Executor work) {
        this.batcher = writes.batcher();
        this.polls = polls;
        this.observer = observer;
        this.work = work;
        this.mapper = writes.mapper();
        this.queries = queries;
        this.reads = reads;
        this.admission = writes.admission();
    }

    /**
     * Returns the next items of the caller's inbox. A read barrier must precede the call.
     *
     * @param closed completes when the client has read the response or has gone
     */
    public CompletableFuture<ReceiveResponse> receive(
            Authenticator.Login login, ReceiveRequest request, CompletableFuture<Void> closed) {
        Principal caller = login.caller();
        boolean receiptsOnly = request.getReceiptsOnly() || !caller.has(Scope.RECEIVE);
        long waitMs = Pages.waitMs(request.getWaitMs());
        Optional<InboxCursor> after = Optional.of(request.getAfter())
                .filter(text -> !text.isEmpty())
                .map(text -> InboxCursor.parse(caller.peer(), text));
        if (after.isPresent() && after.get().receiptsOnly() != receiptsOnly) {
            throw InboxCursor.refusal(
                    receiptsOnly
                            ? "the cursor comes from a read that included messages"
                            : "the cursor comes from a read of receipts only");
        }
        InboxSource source = new InboxSource(
                caller.peer(), after, receiptsOnly, request.getReportNotices(), Pages.size(request.getPageSize()));
        return recordPoll(caller)
                .thenCompose(recorded -> new LongPoll<>(polls, queries, login, source, closed).start(waitMs))
                .thenApply(page -> {
                    observer.polled(page.getItemsCount());
                    return page;
                });
    }

    /** Logs once a day that the peer polls, so that the routers keep what its other devices confirm. If that fails, the next poll repeats it. */
    private CompletableFuture<?> recordPoll(Principal caller) {
        String peer = caller.peer();
        return CompletableFuture.supplyAsync(
                        () -> reads.read(view -> view.clockMs() - view.chat().polledAtMs(peer) >= POLL_RECORD_MS), work)
                .thenCompose(due -> due && batcher.hasRoom(peer)
                        ? CommandFuture.repeatable(Outcome.Done.class, mapper)
                                .submit(batcher, peer, ChatMapper.polled(caller))
                                .handleAsync((done, failure) -> true, work)
                        : CompletableFuture.completedFuture(false));
    }

    /** Returns the reply to a message of the caller. The other parameters are as in {@link #receive}. */
    public CompletableFuture<AwaitReplyResponse> awaitReply(
            Authenticator.Login login, AwaitReplyRequest request, CompletableFuture<Void> closed) {
        Principal caller = login.caller();
        String peer = caller.peer();
        long waitMs = Pages.waitMs(request.getWaitMs());
        return CompletableFuture.supplyAsync(
                        () -> reads.read(view -> PeerQueries.conversation(peer, view, request.getConversation())), work)
                .thenCompose(conversation -> new LongPoll<>(
                                polls,
                                queries,
                                login,
                                new ReplySource(peer, conversation, request.getSequence()),
                                closed)
                        .start(waitMs));
    }

    public CompletableFuture<AcknowledgeResponse> acknowledgeReply(Principal caller, AcknowledgeRequest request) {
        return endDelivery(caller, request.getCursor(), sequence -> FrameMapper.acknowledgeReply(caller, sequence))
                .thenApply(done -> AcknowledgeResponse.getDefaultInstance());
    }

    public CompletableFuture<RejectResponse> reject(Principal caller, RejectRequest request) {
        return endDelivery(
                        caller,
                        request.getCursor(),
                        sequence -> FrameMapper.reject(caller, sequence, request.getFailure()))
                .thenApply(done -> RejectResponse.getDefaultInstance());
    }

    /** Acknowledges or rejects the single message at a cursor. */
    private CompletableFuture<SubmitResponse> endDelivery(
            Principal caller, String text, LongFunction<Command> command) {
        String peer = caller.peer();
        InboxCursor cursor = InboxCursor.parse(peer, text);
        if (cursor.receiptsOnly() || cursor.atMs() == 0) {
            throw InboxCursor.refusal("the cursor is not that of a message");
        }
        admission.admitAcknowledgement(peer);
        return verified(peer, cursor)
                .thenCompose(
                        _ -> new CommandFuture<>(Outcome.Executed.class, mapper::error, "the request is safe to repeat")
                                .submit(batcher, peer, command.apply(cursor.sequence())))
                .thenApply(executed -> mapper.response(executed.result()));
    }

    /** Completes once the acknowledgement is committed. */
    public CompletableFuture<AcknowledgeResponse> acknowledge(Principal caller, AcknowledgeRequest request) {
        InboxCursor cursor = InboxCursor.parse(caller.peer(), request.getCursor());
        if (!cursor.receiptsOnly()) {
            Permissions.require(caller, Scope.RECEIVE);
        }
        admission.admitAcknowledgement(caller.peer());
        return verified(caller.peer(), cursor).thenCompose(verified -> advance(caller, verified, -1));
    }

    private CompletableFuture<InboxCursor> verified(String peer, InboxCursor cursor) {
        return CompletableFuture.completedFuture(Optional.of(cursor))
                .thenComposeAsync(
                        given -> reads.find(view -> given.filter(position -> position.isIn(peer, view)), work), work)
                .thenApply(found -> found.orElseThrow(InboxCursor::clusterChanged));
    }

    /**
     * Advances the cursor with as many commands as needed, because each confirms a bounded number of entries. A receipts-only cursor stops
     * before an undelivered message.
     */
    private CompletableFuture<AcknowledgeResponse> advance(Principal caller, InboxCursor cursor, long reached) {
        return new CommandFuture<>(Outcome.CursorAdvanced.class, mapper::error, "the request is safe to repeat")
                .submit(batcher, caller.peer(), mapper.advanceCursor(caller, cursor.sequence(), cursor.receiptsOnly()))
                .thenCompose(advanced -> advanced.cursor() < cursor.sequence() && advanced.cursor() > reached
                        ? advance(caller, cursor, advanced.cursor())
                        : CompletableFuture.completedFuture(AcknowledgeResponse.getDefaultInstance()));
    }
}
