package io.peerlink.server.edge.queue;

import io.peerlink.log.v1.Command;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.ExtendLeaseResponse;
import io.peerlink.protocol.v1.GetQueueRequest;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.LeaseJobsResponse;
import io.peerlink.protocol.v1.ListDeadJobsResponse;
import io.peerlink.protocol.v1.ListDeadLettersRequest;
import io.peerlink.protocol.v1.ListDeadLettersResponse;
import io.peerlink.protocol.v1.ListJobsRequest;
import io.peerlink.protocol.v1.ListJobsResponse;
import io.peerlink.protocol.v1.ListQueuesRequest;
import io.peerlink.protocol.v1.ListQueuesResponse;
import io.peerlink.protocol.v1.ListScheduledRequest;
import io.peerlink.protocol.v1.ListScheduledResponse;
import io.peerlink.protocol.v1.QueueInfo;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.SettleJobsResponse;
import io.peerlink.server.edge.EdgeObserver;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.FrameMapper;
import io.peerlink.server.edge.protocol.Names;
import io.peerlink.server.edge.protocol.QueueMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.query.PageCursors;
import io.peerlink.server.edge.query.Pages;
import io.peerlink.server.edge.query.QueryHandler;
import io.peerlink.server.edge.session.PollContext;
import io.peerlink.server.edge.unary.UnaryAdmission;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.Rejection;
import io.peerlink.statemachine.ScheduleView;
import io.peerlink.statemachine.StateView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Serves the {@code Queues} service. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class QueueHandler {
    private final CommandBatcher batcher;
    private final PollContext polls;
    private final EdgeObserver observer;
    private final RandomGenerator random;
    private final FrameMapper mapper;
    private final QueryHandler queries;
    private final UnaryAdmission admission;
    private final ActiveWorkers workers;

    public QueueHandler(
            WritePath writes,
            PollContext polls,
            QueryHandler queries,
            ActiveWorkers workers,
            EdgeObserver observer,
            RandomGenerator random) {
        this.batcher = writes.batcher();
        this.polls = polls;
        this.observer = observer;
        this.random = random;
        this.mapper = writes.mapper();
        this.queries = queries;
        this.admission = writes.admission();
        this.workers = workers;
    }

    /**
     * Leases jobs.
     *
     * @param closed completes when the client has read the response or has gone
     */
    public CompletableFuture<LeaseJobsResponse> lease(
            Principal caller, LeaseJobsRequest request, CompletableFuture<Void> closed) {
        String queue = Names.require(request.getQueue());
        long waitMs = Pages.waitMs(request.getWaitMs());
        long leaseId = request.getLeaseId() != 0 ? request.getLeaseId() : random.nextLong() | 1;
        admit(caller);
        Command command = QueueMapper.lease(caller, request, leaseId);
        Supplier<CompletableFuture<Outcome.Leased>> attempt =
                () -> work(caller, command, Outcome.Leased.class, "repeat the request with the same lease id");
        CompletableFuture<Outcome.Leased> leased = waitMs == 0 ? attempt.get() : new CompletableFuture<>();
        if (waitMs > 0) {
            CompletableFuture<Void> slot = new CompletableFuture<>();
            polls.sessions().addPoll(caller, slot);
            leased.whenComplete((lease, failure) -> slot.complete(null));
            closed.thenRun(() -> leased.cancel(false));
            JobPoll poll =
                    new JobPoll(polls.dispatcher().workers(), queue, QueueMapper.jobsMax(request), attempt, leased);
            slot.exceptionally(failure -> {
                poll.end(failure);
                return null;
            });
            poll.start(polls.timer(), waitMs);
        }
        return leased.thenCompose(lease -> lease.jobs().isEmpty()
                        ? CompletableFuture.completedFuture(
                                QueueResponses.lease(leaseId, lease).build())
                        // Linearizable, because the outcome can arrive before the applied state shows the jobs.
                        : queries.run(
                                caller.peer(),
                                view -> QueueResponses.withJobs(view, queue, leaseId, lease),
                                closed::thenRun))
                .thenApply(response -> {
                    observer.polled(response.getJobsList().stream()
                            .mapToInt(jobs -> jobs.getMessages().getBodiesCount())
                            .sum());
                    return response;
                });
    }

    public CompletableFuture<ExtendLeaseResponse> extend(Principal caller, ExtendLeaseRequest request) {
        admit(caller);
        return work(
                        caller,
                        QueueMapper.extend(caller, request),
                        Outcome.LeaseExtended.class,
                        "the request is safe to repeat")
                .thenApply(extended -> ExtendLeaseResponse.newBuilder()
                        .setEndsAtMs(extended.endsAtMs())
                        .addAllCancelled(extended.cancelled())
                        .build());
    }

    public CompletableFuture<SettleJobsResponse> settle(Principal caller, SettleJobsRequest request) {
        admit(caller);
        return submit(
                        caller,
                        QueueMapper.settle(caller, request),
                        Outcome.JobsSettled.class,
                        "the request is safe to repeat")
                .thenApply(settled -> SettleJobsResponse.newBuilder()
                        .addAllLost(settled.lost())
                        .build());
    }

    public QueueInfo getQueue(Principal caller, StateView view, GetQueueRequest request) {
        return info(requireMember(caller, view, request.getQueue()));
    }

    public ListQueuesResponse listQueues(Principal caller, StateView view, ListQueuesRequest request) {
        int size = Pages.size(request.getPageSize());
        return page(view.queues().of(caller.peer(), request.getAfterQueue(), size + 1), size);
    }

    /** Lists all queues. The caller must have authenticated an operator. */
    public ListQueuesResponse listAllQueues(StateView view, ListQueuesRequest request) {
        int size = Pages.size(request.getPageSize());
        String after = request.getAfterQueue().isEmpty() ? "" : Names.require(request.getAfterQueue());
        return page(view.queues().all(after, size + 1), size);
    }

    private ListQueuesResponse page(List<QueueView.Summary> queues, int size) {
        return ListQueuesResponse.newBuilder()
                .addAllQueues(queues.stream().limit(size).map(this::info).toList())
                .setMore(queues.size() > size)
                .build();
    }

    public ListDeadLettersResponse listDeadLetters(Principal caller, StateView view, ListDeadLettersRequest request) {
        String queue = requireMember(caller, view, request.getQueue()).name();
        return QueueResponses.deadLetters(view.queues()
                .deadLetters(
                        queue, FrameMapper.unsigned(request.getAfterSequence()), Pages.size(request.getPageSize())));
    }

    /** Lists a queue's dead letters without their content. The caller must have authenticated an operator. */
    public ListDeadJobsResponse listDeadJobs(StateView view, ListDeadLettersRequest request) {
        String queue = requireQueue(view, request.getQueue()).name();
        return QueueResponses.deadJobs(view.queues()
                .deadLetters(
                        queue, FrameMapper.unsigned(request.getAfterSequence()), Pages.size(request.getPageSize())));
    }

    public ListJobsResponse listJobs(Principal caller, StateView view, ListJobsRequest request) {
        return jobs(view, requireMember(caller, view, request.getQueue()), request, true);
    }

    /** Lists a queue's jobs without their content. The caller must have authenticated an operator. */
    public ListJobsResponse listAnyJobs(StateView view, ListJobsRequest request) {
        return jobs(view, requireQueue(view, request.getQueue()), request, false);
    }

    private ListJobsResponse jobs(
            StateView view, QueueView.Summary queue, ListJobsRequest request, boolean withContent) {
        QueueView.State state = switch (request.getState()) {
            case JOB_READY -> QueueView.State.READY;
            case JOB_DELAYED -> QueueView.State.DELAYED;
            case JOB_BLOCKED -> QueueView.State.BLOCKED;
            case JOB_LEASED -> QueueView.State.LEASED;
            default ->
                throw new RouterException(
                        ErrorCode.BAD_REQUEST,
                        "only ready, blocked, delayed and leased jobs can be listed",
                        "choose one of these states, or list the dead letters");
        };
        return QueueResponses.jobs(
                view.queues()
                        .list(
                                queue.name(),
                                state,
                                FrameMapper.unsigned(request.getAfterSequence()),
                                Pages.size(request.getPageSize())),
                withContent);
    }

    public ListScheduledResponse listScheduledJobs(Principal caller, StateView view, ListScheduledRequest request) {
        return Pages.of(scheduled(view, requireMember(caller, view, request.getConversation()), request), true);
    }

    /** Lists a queue's scheduled jobs without their content. The caller must have authenticated an operator. */
    public ListScheduledResponse listAnyScheduledJobs(StateView view, ListScheduledRequest request) {
        return Pages.of(scheduled(view, requireQueue(view, request.getConversation()), request), false);
    }

    private static ScheduleView.SchedulePage scheduled(
            StateView view, QueueView.Summary queue, ListScheduledRequest request) {
        return view.schedules()
                .scheduledJobs(queue.name(), PageCursors.decode(request.getAfter()), Pages.size(request.getPageSize()));
    }

    QueueInfo info(StateView view, String queue) {
        return info(requireQueue(view, queue));
    }

    private QueueInfo info(QueueView.Summary queue) {
        return QueueResponses.info(
                queue, workers.count(queue.name()), mapper.chat().retention());
    }

    private QueueView.Summary requireMember(Principal caller, StateView view, String text) {
        QueueView.Summary queue = requireQueue(view, text);
        if (!view.isMember(queue.name(), caller.peer())) {
            throw new RouterException(mapper.error(Rejection.NOT_A_MEMBER));
        }
        return queue;
    }

    private QueueView.Summary requireQueue(StateView view, String text) {
        String name = Names.require(text);
        Optional<QueueView.Summary> queue = view.queues().summary(name);
        if (queue.isEmpty()) {
            boolean taken = view.inboxState(name).isPresent()
                    || view.members(name, "", 1).isPresent();
            throw new RouterException(mapper.error(taken ? Rejection.NOT_A_QUEUE : Rejection.UNKNOWN_NAME));
        }

        return queue.get();
    }

    /** Admits a queue call. It is charged like an acknowledgement, so that a peer that has used up its send rate can still finish jobs. */
    private void admit(Principal caller) {
        admission.admitAcknowledgement(caller.peer());
    }

    private <T extends Outcome> CompletableFuture<T> work(
            Principal caller, Command command, Class<T> outcome, String retryHint) {
        return submit(caller, command, outcome, retryHint).thenApply(done -> {
            workers.active(command.getQueueCommand().getQueue(), caller.peer());
            return done;
        });
    }

    private <T extends Outcome> CompletableFuture<T> submit(
            Principal caller, Command command, Class<T> outcome, String retryHint) {
        return new CommandFuture<>(outcome, mapper::error, retryHint).submit(batcher, caller.peer(), command);
    }
}
