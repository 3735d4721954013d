package io.peerlink.server.edge.queue;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.protocol.v1.DeadLetterChange;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.PurgeJobsRequest;
import io.peerlink.protocol.v1.PurgeJobsResponse;
import io.peerlink.protocol.v1.QueueInfo;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.server.edge.protocol.CommandFuture;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.server.edge.protocol.QueueMapper;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.server.edge.unary.WritePath;
import io.peerlink.server.raft.LinearizableReads;
import io.peerlink.server.submit.CommandBatcher;
import io.peerlink.statemachine.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Changes a queue for its admins and for operators. Every method throws, or fails with, {@link RouterException}. Thread-safe. */
public final class QueueAdministration {
    private final WritePath writes;
    private final QueueHandler queues;
    private final LinearizableReads reads;
    private final Executor work;

    public QueueAdministration(WritePath writes, QueueHandler queues, LinearizableReads reads, Executor work) {
        this.writes = writes;
        this.queues = queues;
        this.reads = reads;
        this.work = work;
    }

    /**
     * A peer or an operator that changes queues.
     *
     * @param source its lane in the log's queue
     * @param command starts a command on the named queue in its name
     */
    public record Actor(String source, Function<String, QueueCommand.Builder> command) {}

    /** Admits a call of a peer. The state machine checks its role. */
    public Actor peer(Principal caller) {
        String peer = caller.peer();
        writes.admission().admitAcknowledgement(peer);
        return new Actor(peer, queue -> QueueMapper.command(caller, queue));
    }

    /** The caller must have authenticated the operator. */
    public static Actor operator(String name) {
        return new Actor(CommandBatcher.ROUTER, queue -> QueueMapper.commandOfOperator(name, queue));
    }

    /** Retries or purges dead letters. */
    public CompletableFuture<DeadLetterChange> changeDead(Actor actor, DeadLetterSelection selection, boolean purge) {
        return submit(
                        actor,
                        QueueMapper.changeDead(actor.command().apply(selection.getQueue()), selection, purge),
                        Outcome.DeadLettersChanged.class,
                        "list the dead letters to check")
                .thenApply(changed -> DeadLetterChange.newBuilder()
                        .setCount(changed.count())
                        .setNextSequence(changed.nextSequence())
                        .build());
    }

    public CompletableFuture<QueueInfo> update(Actor actor, UpdateQueueRequest request) {
        writes.mapper().chat().requireValid("", "", request.getRetentionMs());
        return submit(
                        actor,
                        QueueMapper.update(actor.command().apply(request.getQueue()), request),
                        Outcome.Done.class,
                        "the request is safe to repeat")
                .thenComposeAsync(done -> reads.awaitReadIndex(), work)
                .thenApplyAsync(proven -> reads.read(view -> queues.info(view, request.getQueue())), work);
    }

    /** Cancels the scheduled jobs first, so that none escapes by falling due during the purge. */
    public CompletableFuture<PurgeJobsResponse> purge(Actor actor, PurgeJobsRequest request) {
        QueueCommand.Builder command = actor.command().apply(request.getQueue());
        return purge(actor, upTo -> QueueMapper.purgeScheduled(command, upTo), 0, 0)
                .thenCompose(count -> purge(actor, last -> QueueMapper.purgeWaiting(command, last), 0, count))
                .thenApply(
                        count -> PurgeJobsResponse.newBuilder().setCount(count).build());
    }

    /** Repeats the command until no job is left, because each cancels a bounded number. Returns the total count. */
    private CompletableFuture<Long> purge(Actor actor, LongFunction<Command> command, long upTo, long count) {
        return submit(actor, command.apply(upTo), Outcome.JobsPurged.class, "list the jobs to check")
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(count == 0 ? failure : interrupted(count, failure)))
                .thenCompose(purged -> purged.continueUpTo() == 0
                        ? CompletableFuture.completedFuture(count + purged.count())
                        : purge(actor, command, purged.continueUpTo(), count + purged.count()));
    }

    /** The cause's own code could claim that nothing changed. */
    private static RouterException interrupted(long count, Throwable cause) {
        return new RouterException(
                ErrorCode.OUTCOME_UNKNOWN,
                "the purge stopped after " + count + " jobs: "
                        + ErrorMapper.error(cause).getMessage(),
                "repeat the request to cancel the rest");
    }

    private <T extends Outcome> CompletableFuture<T> submit(
            Actor actor, Command command, Class<T> outcome, String retryHint) {
        return new CommandFuture<>(outcome, writes.mapper()::error, retryHint)
                .submit(writes.batcher(), actor.source(), command);
    }
}
