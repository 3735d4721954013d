package io.peerlink.server.edge.schedule;

import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.ScheduleSelection;
import io.peerlink.protocol.v1.ScheduledMessage;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.auth.Scope;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.protocol.ScheduleMapper;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.PeerQueries;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.StateView;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Lists and cancels scheduled messages. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class ScheduleHandler {
    private static final String REPEAT = "the request is safe to repeat";

    private final WritePath writes;

    private final LinearizableReads reads;

    private final Executor work;

    public ScheduleHandler(WritePath writes, LinearizableReads reads, Executor work) {
        this.writes = writes;
        this.reads = reads;

        this.work = work;
    }

    public ListScheduledResponse listScheduled(Principal caller, StateView view, ListScheduledRequest request) {
        String peer = caller.peer();
        ScheduleView.SchedulePage page = view.schedules()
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
                view.schedules()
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
        return view.schedules()
                .schedule(peer, selection.getSchedule())
                .filter(schedule -> conversation.isEmpty() || conversation.equals(schedule.conversation()))
                .map(schedule -> scheduled(caller, schedule))
                .orElseThrow(() -> new RouterException(writes.mapper().error(Rejection.UNKNOWN_SCHEDULE)));
    }

    public CompletableFuture<ScheduledMessage> cancelScheduled(Principal caller, ScheduleSelection selection) {
        writes.admission().admit(caller.peer(), 0, 1);
        return CompletableFuture.supplyAsync(
                        () -> reads.read(view -> conversation(caller.peer(), view, selection.getConversation())), work)
                .thenCompose(
                        conversation -> new CommandFuture<>(Outcome.ScheduleEnded.class, writes.mapper()::error, REPEAT)
                                .submit(
                                        writes.batcher(),
                                        caller.peer(),
                                        ScheduleMapper.cancel(caller, selection.getSchedule(), conversation)))
                .thenApply(ended -> scheduled(caller, ended.schedule()));
    }

    private static ScheduledMessage scheduled(Principal caller, ScheduleView.Schedule schedule) {
        return ScheduleMapper.scheduled(schedule, caller.has(Scope.RECEIVE));
    }

    private static String conversation(String peer, StateView view, String name) {
        return name.isEmpty() ? "" : PeerQueries.conversation(peer, view, name);
    }
}
