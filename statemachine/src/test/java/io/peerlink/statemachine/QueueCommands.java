package io.peerlink.statemachine;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.CreateQueue;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import java.util.Collections;

/** Builds the commands of work queues. Callers are sessions with incarnation 1. */
final class QueueCommands {
    private QueueCommands() {}

    static Request create(String queue, int maxAttempts, long leaseMs, long backoffMs) {
        return Request.newBuilder()
                .addChecksums(1)
                .setCreateQueue(CreateQueue.newBuilder()
                        .setGroup(CreateGroup.newBuilder().setGroup(queue))
                        .setMaxAttempts(maxAttempts)
                        .setLeaseMs(leaseMs)
                        .setBackoffMs(backoffMs))
                .build();
    }

    /** Returns one request with this many jobs. */
    static Request jobs(String queue, int count, long ttlMs) {
        return Commands.joined(Collections.nCopies(count, Commands.send(queue, "job", ttlMs)))
                .orElseThrow();
    }

    static Command lease(String worker, String queue, long id, int jobsMax) {
        return build(command(worker, queue)
                .setLeaseId(id)
                .setLease(QueueCommand.Lease.newBuilder().setJobsMax(jobsMax)));
    }

    static Command extend(String worker, String queue, long id) {
        return build(command(worker, queue).setLeaseId(id).setExtend(QueueCommand.Extend.getDefaultInstance()));
    }

    static QueueCommand.Result.Builder result(QueueCommand.Action action, long first, int count) {
        return QueueCommand.Result.newBuilder()
                .setAction(action)
                .setFirst(first)
                .setCount(count);
    }

    static Command settle(String worker, String queue, long id, QueueCommand.Result.Builder result) {
        return build(command(worker, queue)
                .setLeaseId(id)
                .setSettle(QueueCommand.Settle.newBuilder().addResults(result)));
    }

    static Command changeDead(String peer, String queue, long first, long last, boolean purge) {
        return build(command(peer, queue)
                .setChangeDead(QueueCommand.ChangeDead.newBuilder()
                        .setFirst(first)
                        .setLast(last)
                        .setPurge(purge)));
    }

    static Command update(String peer, String queue, QueueCommand.Update.Builder update) {
        return build(command(peer, queue).setUpdate(update));
    }

    static Command pause(String peer, String queue, boolean paused) {
        return update(peer, queue, QueueCommand.Update.newBuilder().setPaused(paused));
    }

    static Command purgeWaiting(String peer, String queue, long last) {
        return build(command(peer, queue)
                .setPurgeWaiting(QueueCommand.PurgeWaiting.newBuilder().setLast(last)));
    }

    static Command purgeScheduled(String peer, String queue, long upToMs) {
        return build(command(peer, queue)
                .setPurgeScheduled(QueueCommand.PurgeScheduled.newBuilder().setUpToMs(upToMs)));
    }

    private static QueueCommand.Builder command(String peer, String queue) {
        return QueueCommand.newBuilder().setCaller(TokenCommands.byKey(peer)).setQueue(queue);
    }

    private static Command build(QueueCommand.Builder command) {
        return Command.newBuilder().setQueueCommand(command).build();
    }

    static Request ordered(Request jobs, String key) {
        Request.Builder request = jobs.toBuilder();
        request.getSendMessageBuilder().setOrderKey(key);
        return request.build();
    }
}
