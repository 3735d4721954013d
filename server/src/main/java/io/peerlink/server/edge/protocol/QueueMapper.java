package io.peerlink.server.edge.protocol;

import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.CreateGroup;
import io.peerlink.log.v1.CreateQueue;
import io.peerlink.log.v1.QueueCommand;
import io.peerlink.log.v1.Request;
import io.peerlink.protocol.v1.DeadLetterSelection;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.ExtendLeaseRequest;
import io.peerlink.protocol.v1.JobResult;
import io.peerlink.protocol.v1.LeaseJobsRequest;
import io.peerlink.protocol.v1.SettleJobsRequest;
import io.peerlink.protocol.v1.UpdateQueueRequest;
import io.peerlink.server.config.ServerConfig;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Rejection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Validates queue requests and translates them to log commands. The unary ones throw {@link RouterException}. */
public final class QueueMapper {
    private static final int JOBS_MAX = 1_000;
    private static final int INSTANCE_MAX = 64;
    private static final int ATTEMPTS_DEFAULT = 5;
    private static final int ATTEMPTS_MAX = 1_000;
    private static final long LEASE_MS_DEFAULT = 30_000;
    private static final long LEASE_MS_MIN = 1_000;
    private static final long LEASE_MS_MAX = Duration.ofHours(12).toMillis();
    private static final long BACKOFF_MS_DEFAULT = 1_000;
    private static final long BACKOFF_MS_MAX = Duration.ofHours(1).toMillis();
    private static final long DELAY_MS_MAX = Duration.ofHours(24).toMillis();
    private static final long SEQUENCE_MAX = 1L << 60;

    private QueueMapper() {}

    static void create(
            io.peerlink.protocol.v1.Request request,
            CommandWriter to,
            ServerConfig.Limits limits,
            Predicate<String> reserved) {
        var wanted = request.getCreateQueue();
        Optional<String> name = Names.canonical(wanted.getQueue());
        long attempts = orDefault(Integer.toUnsignedLong(wanted.getSettings().getMaxAttempts()), ATTEMPTS_DEFAULT);
        long leaseMs = orDefault(wanted.getSettings().getLeaseMs(), LEASE_MS_DEFAULT);
        long backoffMs = orDefault(wanted.getSettings().getBackoffMs(), BACKOFF_MS_DEFAULT);
        int checksum = RequestMapper.checksum(request);
        if (name.isEmpty()) {
            to.refuse(Rejection.BAD_NAME, checksum);
        } else if (attempts > ATTEMPTS_MAX
                || leaseMs < LEASE_MS_MIN
                || leaseMs > LEASE_MS_MAX
                || backoffMs > BACKOFF_MS_MAX) {
            to.refuse(Rejection.BAD_QUEUE_SETTINGS, checksum);
        } else {
            CreateGroup.Builder group = CreateGroup.newBuilder()
                    .setGroup(name.get())
                    .setPrivate(wanted.getPrivate())
                    .setRetentionMs(wanted.getSettings().getRetentionMs())
                    .setReserved(reserved.test(name.get()))
                    .setMembershipsMax(limits.groupsPerPeer());
            to.other(
                    Request.newBuilder()
                            .setCreateQueue(CreateQueue.newBuilder()
                                    .setGroup(group)
                                    .setMaxAttempts((int) attempts)
                                    .setLeaseMs(leaseMs)
                                    .setBackoffMs(backoffMs)
                                    .setPaused(wanted.getPaused())
                                    .setBlockOnDead(wanted.getSettings().getBlockOnDead())),
                    checksum);
        }
    }

    private static long orDefault(long value, long fallback) {
        return value == 0 ? fallback : FrameMapper.unsigned(value);
    }

    /** Returns the number of jobs that a lease may take. */
    public static int jobsMax(LeaseJobsRequest request) {
        return Math.clamp(Integer.toUnsignedLong(request.getJobsMax()), 1, JOBS_MAX);
    }

    public static Command lease(Principal caller, LeaseJobsRequest request, long leaseId) {
        if (!ProfileMapper.fits(request.getInstance(), INSTANCE_MAX)) {
            throw badRequest(
                    "the instance label must have at most 64 characters, without control characters",
                    "use a host name or a pod name");
        }
        return build(command(caller, request.getQueue())
                .setLeaseId(leaseId)
                .setLease(QueueCommand.Lease.newBuilder()
                        .setJobsMax(jobsMax(request))
                        .setInstance(caller.unchecked(request.getInstance()))
                        .setNoPrefetch(request.getNoPrefetch())));
    }

    public static Command extend(Principal caller, ExtendLeaseRequest request) {
        return build(command(caller, request.getQueue())
                .setLeaseId(request.getLeaseId())
                .setExtend(QueueCommand.Extend.getDefaultInstance()));
    }

    public static Command settle(Principal caller, SettleJobsRequest request) {
        QueueCommand.Settle.Builder settle = QueueCommand.Settle.newBuilder();
        long jobs = 0;
        for (JobResult result : request.getResultsList()) {
            jobs += Math.max(1, Integer.toUnsignedLong(result.getCount()));
            if (jobs > JOBS_MAX) {
                throw badRequest("too many jobs in one request (limit 1,000)", "settle them in several requests");
            }
            settle.addResults(result(caller, result));
        }
        if (jobs == 0) {
            throw badRequest("the request has no result", "name at least one job");
        }
        return build(command(caller, request.getQueue())
                .setLeaseId(request.getLeaseId())
                .setSettle(settle));
    }

    private static QueueCommand.Result.Builder result(Principal caller, JobResult result) {
        QueueCommand.Action action = switch (result.getAction()) {
            case JOB_CONFIRM -> QueueCommand.Action.CONFIRM;
            case JOB_RELEASE -> QueueCommand.Action.RELEASE;
            case JOB_REJECT -> QueueCommand.Action.REJECT;
            case JOB_RETURN -> QueueCommand.Action.RETURN;
            case JOB_ACTION_UNSPECIFIED, UNRECOGNIZED ->
                throw badRequest("a result has no action, or an unknown one", "use confirm, release, reject or return");
        };
        if (FrameMapper.unsigned(result.getDelayMs()) > DELAY_MS_MAX) {
            throw badRequest("the delay must be at most 24 h", "choose a shorter delay");
        }
        QueueCommand.Result.Builder logged = QueueCommand.Result.newBuilder()
                .setFirst(sequence(result.getFirstSequence()))
                .setCount(result.getCount())
                .setAction(action)
                .setReason(FailureMapper.reason(caller.unchecked(result.getReason())));
        return result.hasDelayMs() ? logged.setDelayMs(result.getDelayMs()) : logged;
    }

    public static Command update(QueueCommand.Builder command, UpdateQueueRequest request) {
        QueueCommand.Update.Builder update = command.getUpdateBuilder();
        if (request.hasMaxAttempts()) {
            update.setMaxAttempts((int) setting(request.getMaxAttempts(), 1, ATTEMPTS_MAX));
        }
        if (request.hasLeaseMs()) {
            update.setLeaseMs(setting(request.getLeaseMs(), LEASE_MS_MIN, LEASE_MS_MAX));
        }
        if (request.hasBackoffMs()) {
            update.setBackoffMs(setting(request.getBackoffMs(), 0, BACKOFF_MS_MAX));
        }
        if (request.hasRetentionMs()) {
            update.setRetentionMs(request.getRetentionMs());
        }
        if (request.hasBlockOnDead()) {
            update.setBlockOnDead(request.getBlockOnDead());
        }
        if (request.hasPaused()) {
            update.setPaused(request.getPaused());
        }
        return build(command);
    }

    private static long setting(long value, long min, long max) {
        if (value < min || value > max) {
            throw new RouterException(ErrorMapper.error(Rejection.BAD_QUEUE_SETTINGS));
        }
        return value;
    }

    /** @param last 0 for all jobs sent so far */
    public static Command purgeWaiting(QueueCommand.Builder command, long last) {
        return build(
                command.setPurgeWaiting(QueueCommand.PurgeWaiting.newBuilder().setLast(last)));
    }

    public static Command purgeScheduled(QueueCommand.Builder command, long upToMs) {
        return Command.newBuilder()
                .setQueueCommand(command.setPurgeScheduled(
                        QueueCommand.PurgeScheduled.newBuilder().setUpToMs(upToMs)))
                .build();
    }

    public static Command changeDead(QueueCommand.Builder command, DeadLetterSelection selection, boolean purge) {
        return build(command.setChangeDead(QueueCommand.ChangeDead.newBuilder()
                .setFirst(sequence(selection.getFirstSequence()))
                .setLast(selection.getLastSequence() == 0 ? SEQUENCE_MAX : sequence(selection.getLastSequence()))
                .setPurge(purge)));
    }

    private static long sequence(long value) {
        return Math.min(FrameMapper.unsigned(value), SEQUENCE_MAX);
    }

    public static QueueCommand.Builder commandOfOperator(String operator, String queue) {
        return QueueCommand.newBuilder().setOperator(operator).setQueue(Names.require(queue));
    }

    public static QueueCommand.Builder command(Principal caller, String queue) {
        return QueueCommand.newBuilder().setCaller(FrameMapper.caller(caller)).setQueue(Names.require(queue));
    }

    private static Command build(QueueCommand.Builder command) {
        return Command.newBuilder().setQueueCommand(command).build();
    }

    private static RouterException badRequest(String message, String hint) {
        return new RouterException(ErrorCode.BAD_REQUEST, message, hint);
    }
}
