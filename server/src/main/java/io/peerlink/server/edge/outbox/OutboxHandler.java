package io.peerlink.server.edge.outbox;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.Withdraw;
import io.peerlink.protocol.v1.Error;
import io.peerlink.protocol.v1.GetStatusResponse;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.MessageSelection;
import io.peerlink.protocol.v1.ScheduleSelection;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.limits.PeerQuota;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.OutboxMapper;
import io.peerlink.server.edge.protocol.Permissions;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.ScheduleMapper;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.session.WritePath;
import io.peerlink.server.edge.signal.Signals;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.OutboxView;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.StateView;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Serves the {@code Outbox} service. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class OutboxHandler {
    private static final int RECIPIENTS_MAX = 1_000;
    private static final String REPEAT = "the request is safe to repeat";

    private final WritePath writes;
    private final LinearizableReads reads;
    private final Signals signals;
    private final Executor work;

    public OutboxHandler(WritePath writes, LinearizableReads reads, Signals signals, Executor work) {
        this.writes = writes;
        this.reads = reads;
        this.signals = signals;
        this.work = work;
    }

    /** Cancels or retracts a message. */
    public CompletableFuture<GetStatusResponse> withdraw(Principal caller, MessageSelection message, boolean retract) {
        PeerQuota quota = admit(caller);
        return resolve(caller, message.getConversation())
                .thenCompose(conversation -> withdraw(
                        caller.peer(),
                        OutboxMapper.withdraw(caller, conversation, message.getSequence(), retract),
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
                OutboxMapper.withdrawAsOperator(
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
        return visible.map(status -> PeerQueries.response(command.getConversation(), status, true))
                .orElseThrow(() -> new RouterException(writes.mapper().error(Rejection.UNKNOWN_MESSAGE)));
    }

    public ListScheduledResponse listScheduled(Principal caller, StateView view, ListScheduledRequest request) {
        String peer = caller.peer();
        OutboxView.SchedulePage page = view.outbox()
                .schedules(
                        peer,
                        conversation(peer, view, request.getConversation()),
                        PageCursors.decode(request.getAfter()),
                        Pages.size(request.getPageSize()));
        return Pages.of(page, caller.has(Scope.RECEIVE));
    }

    public ListScheduledResponse listFailed(Principal caller, StateView view, ListScheduledRequest request) {
        String conversation = conversation(caller.peer(), view, request.getConversation());
        return Pages.of(
                view.outbox()
                        .failedSchedules(
                                caller.peer(),
                                conversation,
                                PageCursors.decode(request.getAfter()),
                                Pages.size(request.getPageSize())),
                false);
    }

    public ScheduledMessage getScheduled(Principal caller, StateView view, ScheduleSelection selection) {
        String peer = caller.peer();
        String conversation = conversation(peer, view, selection.getConversation());
        return view.outbox()
                .schedule(peer, selection.getSchedule())
                .filter(schedule -> conversation.isEmpty() || conversation.equals(schedule.conversation()))
                .map(schedule -> scheduled(caller, schedule))
                .orElseThrow(() -> new RouterException(writes.mapper().error(Rejection.UNKNOWN_SCHEDULE)));
    }

    public CompletableFuture<ScheduledMessage> cancelScheduled(Principal caller, ScheduleSelection selection) {
        admit(caller);

        return resolve(caller, selection.getConversation())
                .thenCompose(conversation -> submit(
                        caller.peer(),
                        OutboxMapper.cancelSchedule(caller, selection.getSchedule(), conversation),
                        Outcome.ScheduleEnded.class))
                .thenApply(ended -> scheduled(caller, ended.schedule()));
    }

    private static ScheduledMessage scheduled(Principal caller, OutboxView.Schedule schedule) {
        return ScheduleMapper.scheduled(schedule, caller.has(Scope.RECEIVE));
    }

    private PeerQuota admit(Principal caller) {
        return writes.admission().admit(caller.peer(), 0, 1);
    }

    private CompletableFuture<String> resolve(Principal caller, String name) {
        return CompletableFuture.supplyAsync(() -> reads.read(view -> conversation(caller.peer(), view, name)), work);
    }

    private static String conversation(String peer, StateView view, String name) {
        return name.isEmpty() ? "" : PeerQueries.conversation(peer, view, name);
    }

    private <T extends Outcome> CompletableFuture<T> submit(String source, Command command, Class<T> outcome) {
        return new CommandFuture<>(outcome, writes.mapper()::error, REPEAT).submit(writes.batcher(), source, command);
    }
}
