package io.peerlink.server.edge.withdraw;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Withdraw;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.MessageSelection;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.WithdrawMapper;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Cancels and retracts messages. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class WithdrawHandler {
    private static final int RECIPIENTS_MAX = 1_000;

    private static final String REPEAT = "the request is safe to repeat";

    private final WritePath writes;

    private final LinearizableReads reads;

    private final Signals signals;

    private final Executor work;

    public WithdrawHandler(WritePath writes, LinearizableReads reads, Signals signals, Executor work) {
        this.writes = writes;
        this.reads = reads;
        this.signals = signals;
        this.work = work;
    }

    /** Cancels or retracts a message. */
    public CompletableFuture<GetStatusResponse> withdraw(Principal caller, MessageSelection message, boolean retract) {
        if (!caller.has(Scope.MANAGE) && !writes.mapper().rooms().standInFor(caller)) {
            Permissions.require(caller, Scope.INTERACT);
        }
        PeerQuota quota = writes.admission().admit(caller.peer(), 0, 1);
        String name = message.getConversation();
        return CompletableFuture.supplyAsync(
                        () -> reads.read(
                                view -> name.isEmpty() ? "" : PeerQueries.conversation(caller.peer(), view, name)),
                        work)
                .thenCompose(conversation -> withdraw(
                        caller.peer(),
                        WithdrawMapper.withdraw(caller, conversation, message.getSequence(), retract),
                        rejection -> rejection == Rejection.NOT_PERMITTED
                                // The caller has only one of the two scopes that permit a withdrawal.
                                ? Permissions.missing(caller.has(Scope.MANAGE) ? Scope.INTERACT : Scope.MANAGE)
                                : writes.mapper().error(rejection),
                        quota::chargeDeliveries));
    }

    /** Cancels a job of any queue, or retracts a message in a managed group, for an authenticated operator. */
    public CompletableFuture<GetStatusResponse> withdrawAsOperator(
            String operator, MessageSelection message, boolean retract) {
        return withdraw(
                CommandBatcher.ROUTER,
                WithdrawMapper.withdrawAsOperator(
                        operator, PeerQueries.conversation(message.getConversation()), message.getSequence(), retract),
                writes.mapper()::error,
                recipients -> {});
    }

    private CompletableFuture<GetStatusResponse> withdraw(
            String source, Command withdrawal, Function<Rejection, Error> errors, LongConsumer charge) {
        Withdraw command = withdrawal.getWithdraw();
        return new CommandFuture<>(Outcome.Withdrawn.class, errors, REPEAT)
                .submit(writes.batcher(), source, withdrawal)
                .thenComposeAsync(
                        done -> {
                            charge.accept(done.recipients());
                            if (!done.worker().isEmpty()) {
                                signals.jobCancelled(done.worker(), command.getConversation(), command.getSequence());
                            }
                            // The outcome can arrive before the applied state shows it.
                            return reads.awaitReadIndex();
                        },
                        work)
                .thenApplyAsync(proven -> reads.read(view -> status(view, command)), work);
    }

    /** The state machine has authorized the caller, who may be an admin that was never a recipient. */
    private GetStatusResponse status(StateView view, Withdraw command) {
        String caller = command.getCaller().getPeer();
        Optional<StateView.MessageStatus> visible = command.getOperator().isEmpty()
                        && view.groups().hidesMembers(command.getConversation(), caller)
                ? view.status(caller, command.getConversation(), command.getSequence(), false, "", RECIPIENTS_MAX)
                : view.trace(command.getConversation(), command.getSequence(), false, "", RECIPIENTS_MAX);
        return visible.map(status -> PeerQueries.response(command.getConversation(), status))
                .orElseThrow(() -> new RouterException(writes.mapper().error(Rejection.UNKNOWN_MESSAGE)));
    }
}
