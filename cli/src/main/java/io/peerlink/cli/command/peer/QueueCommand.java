package io.peerlink.cli.command.peer;

import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.ListOptions;
import io.peerlink.cli.output.EventType;
import io.peerlink.cli.output.OperatorTables;
import io.peerlink.cli.output.OutputEvent;
import io.peerlink.cli.output.QueueTables;
import io.peerlink.cli.output.ScheduleViews;
import io.peerlink.client.JobStatus;
import io.peerlink.client.MessageId;
import io.peerlink.client.QueueOptions;
import io.peerlink.client.QueueUpdate;
import io.peerlink.client.ScheduledJob;
import io.peerlink.client.WorkQueue;
import io.peerlink.client.admin.Inspection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code peerlink queue}. */
@Command(
        name = "queue",
        header = "Create, inspect and work on queues.",
        description = {
            "A queue leases each job to one worker. Add jobs with peerlink send. Manage members, invitations and",
            "roles, or delete a queue, with peerlink group."
        },
        subcommands = QueueWorkCommand.class)
public final class QueueCommand implements Runnable {
    private static final String IDS = "job ids, such as jobs/7 or 7 (default: all dead letters)";

    private static final String ON_DEAD =
            "continue: a dead letter releases its order key (a new queue's default); block: it holds the key";

    /** The values of {@code --on-dead}. */
    enum OnDead {
        CONTINUE,
        BLOCK
    }

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec().commandLine(), "queue needs a command; see peerlink queue --help");
    }

    @Command(header = "Create a queue with yourself as its first member and owner.")
    int create(
            @Parameters(paramLabel = "QUEUE") String name,
            @Option(
                            names = "--max-attempts",
                            paramLabel = "N",
                            description = "attempts before a job becomes a dead letter (default: 5)")
                    @Nullable Integer maxAttempts,
            @Option(
                            names = "--lease",
                            paramLabel = "TIME",
                            description = "how long an unresponsive worker keeps a job (default: 30s)")
                    @Nullable Duration lease,
            @Option(
                            names = "--backoff",
                            paramLabel = "TIME",
                            description = "the delay after the first failed attempt, which then doubles (default: 1s)")
                    @Nullable Duration backoff,
            @Option(names = "--private", description = "only invited peers may join") boolean closed,
            @Option(names = "--on-dead", paramLabel = "ACTION", description = ON_DEAD) @Nullable OnDead onDead,
            @Mixin RetentionOption retention)
            throws Exception {
        QueueOptions defaults = QueueOptions.defaults();
        QueueOptions options = new QueueOptions(
                Objects.requireNonNullElse(maxAttempts, defaults.maxAttempts()),
                Objects.requireNonNullElse(lease, defaults.lease()),
                Objects.requireNonNullElse(backoff, defaults.backoff()),
                closed,
                onDead == OnDead.BLOCK);
        return PeerTask.run(spec(), task -> {
            WorkQueue queue = task.client().queue(name);
            task.await(
                    retention.time().map(time -> queue.create(options, time)).orElseGet(() -> queue.create(options)));
            task.printer().print(new OutputEvent.QueueCreated(queue.name()));
        });
    }

    @Command(header = "Join a queue to send or work on jobs. Succeeds if you are already a member.")
    int join(@Parameters(paramLabel = "QUEUE") String name) throws Exception {
        return PeerTask.run(spec(), task -> {
            WorkQueue queue = task.client().queue(name);
            task.await(queue.join());
            task.printer().print(new OutputEvent.Joined(queue.name()));
        });
    }

    @Command(header = "Leave a queue.")
    int leave(@Parameters(paramLabel = "QUEUE") String name) throws Exception {
        return PeerTask.run(spec(), task -> {
            WorkQueue queue = task.client().queue(name);
            task.await(queue.leave());
            task.printer().print(new OutputEvent.Left(queue.name()));
        });
    }

    @Command(name = "ls", header = "List your queues with their job counts. An operator lists all queues.")
    int list() throws Exception {
        return OperatorTask.runEither(
                spec(),
                operator -> operator.printer()
                        .print(QueueTables.queues(
                                operator.inspection().queues().stream()
                                        .map(Inspection.ListedQueue::info)
                                        .toList(),
                                operator.printer().format())),
                task -> task.printer()
                        .print(QueueTables.queues(
                                task.await(task.client().queues()),
                                task.printer().format())));
    }

    @Command(header = "Show a queue's settings and counts.")
    int info(@Parameters(paramLabel = "QUEUE") String name) throws Exception {
        return OperatorTask.runEither(
                spec(),
                operator -> {
                    Inspection.ListedQueue queue = operator.inspection().queue(name);
                    operator.printer()
                            .print(QueueTables.info(
                                    queue.info(),
                                    queue.retention(),
                                    operator.printer().format()));
                },
                task -> task.printer()
                        .print(QueueTables.info(
                                task.await(task.client().queue(name).info()),
                                task.await(task.client().queue(name).retention()),
                                task.printer().format())));
    }

    @Command(header = "Change a queue's settings. Existing leases keep their length.")
    int update(
            @Parameters(paramLabel = "QUEUE") String name,
            @Option(
                            names = "--max-attempts",
                            paramLabel = "N",
                            description = "attempts before a job becomes a dead letter")
                    @Nullable Integer maxAttempts,
            @Option(names = "--lease", paramLabel = "TIME", description = "how long an unresponsive worker keeps a job")
                    @Nullable Duration lease,
            @Option(names = "--backoff", paramLabel = "TIME", description = "the delay after the first failed attempt")
                    @Nullable Duration backoff,
            @Option(names = "--on-dead", paramLabel = "ACTION", description = ON_DEAD) @Nullable OnDead onDead,
            @Mixin RetentionOption retention)
            throws Exception {
        if (maxAttempts == null && lease == null && backoff == null && onDead == null && !retention.isGiven()) {
            throw new IllegalArgumentException(
                    "nothing to change; give --max-attempts, --lease, --backoff, --on-dead or --retention");
        }
        QueueUpdate update = retention.applyTo(QueueUpdate.none());
        update = maxAttempts == null ? update : update.withMaxAttempts(maxAttempts);
        update = lease == null ? update : update.withLease(lease);
        update = onDead == null ? update : update.withBlockOnDead(onDead == OnDead.BLOCK);
        return apply(EventType.UPDATED, name, backoff == null ? update : update.withBackoff(backoff));
    }

    @Command(header = "Stop leasing jobs. The queue still accepts jobs, and running jobs can finish.")
    int pause(@Parameters(paramLabel = "QUEUE") String name) throws Exception {
        return apply(EventType.PAUSED, name, QueueUpdate.none().withPaused(true));
    }

    @Command(header = "Lease jobs again after a pause.")
    int resume(@Parameters(paramLabel = "QUEUE") String name) throws Exception {
        return apply(EventType.RESUMED, name, QueueUpdate.none().withPaused(false));
    }

    private int apply(EventType done, String name, QueueUpdate update) throws Exception {
        return PeerTask.run(spec(), task -> {
            String queue = task.await(task.client().queue(name).update(update)).name();
            task.printer().print(new OutputEvent.Described(done, done.verb() + " " + queue, List.of("queue", queue)));
        });
    }

    /** The values of {@code jobs --state}. */
    enum Listed {
        READY,
        BLOCKED,
        DELAYED,
        LEASED,
        SCHEDULED
    }

    @Command(header = "List a queue's unfinished jobs, oldest first.")
    int jobs(
            @Parameters(paramLabel = "QUEUE") String name,
            @Option(
                            names = "--state",
                            paramLabel = "STATE",
                            defaultValue = "ready",
                            description =
                                    "ready (default), blocked (by an order key), delayed (waiting for a retry), leased or scheduled")
                    Listed state,
            @Mixin ListOptions list)
            throws Exception {
        if (state == Listed.SCHEDULED) {
            return OperatorTask.runEither(
                    spec(),
                    operator -> list.<ScheduledJob>print(
                            operator.printer(),
                            (cursor, limit) -> operator.inspection().scheduledJobs(name, cursor, limit),
                            jobs -> ScheduleViews.scheduledJobs(
                                    jobs, operator.printer().format())),
                    task -> task.print(
                            list,
                            task.client().queue(name)::scheduled,
                            jobs -> ScheduleViews.scheduledJobs(
                                    jobs, task.printer().format())));
        }
        return OperatorTask.runEither(
                spec(),
                operator -> list.<Inspection.ListedJob>print(
                        operator.printer(),
                        (cursor, limit) -> state == Listed.BLOCKED
                                ? operator.inspection().blockedJobs(name, cursor, limit)
                                : operator.inspection()
                                        .jobs(name, JobStatus.State.valueOf(state.name()), cursor, limit),
                        jobs -> OperatorTables.jobs(jobs, operator.printer().format())),
                task -> task.print(
                        list,
                        (cursor, limit) -> state == Listed.BLOCKED
                                ? task.client().queue(name).blocked(cursor, limit)
                                : task.client().queue(name).jobs(JobStatus.State.valueOf(state.name()), cursor, limit),
                        jobs -> QueueTables.jobs(jobs, task.printer().format())));
    }

    @Command(header = "List a queue's dead letters, oldest first.")
    int dead(@Parameters(paramLabel = "QUEUE") String name, @Mixin ListOptions list) throws Exception {
        return OperatorTask.runEither(
                spec(),
                operator -> list.<Inspection.DeadJob>print(
                        operator.printer(),
                        (cursor, limit) -> operator.inspection().deadLetters(name, cursor, limit),
                        letters -> OperatorTables.deadLetters(
                                letters, operator.printer().format())),
                task -> task.print(
                        list,
                        task.client().queue(name)::deadLetters,
                        letters ->
                                QueueTables.deadLetters(letters, task.printer().format())));
    }

    @Command(header = "Make dead letters available again, with a new attempt count.")
    int retry(
            @Parameters(index = "0", paramLabel = "QUEUE") String name,
            @Parameters(index = "1..*", paramLabel = "ID", description = IDS) @Nullable List<String> ids)
            throws Exception {
        return change(EventType.RETRIED, name, ids, WorkQueue::retry, WorkQueue::retry);
    }

    @Command(header = "Discard dead letters, or cancel the waiting jobs.")
    int purge(
            @Option(
                            names = "--waiting",
                            description =
                                    "cancel all ready, blocked, delayed and scheduled jobs instead; their senders see CANCELLED")
                    boolean waiting,
            @Parameters(index = "0", paramLabel = "QUEUE") String name,
            @Parameters(index = "1..*", paramLabel = "ID", description = IDS) @Nullable List<String> ids)
            throws Exception {
        if (!waiting) {
            return change(EventType.PURGED, name, ids, WorkQueue::purge, WorkQueue::purge);
        }
        if (ids != null) {
            throw new IllegalArgumentException("--waiting takes no ids; cancel one job with peerlink cancel");
        }
        return PeerTask.run(spec(), task -> {
            WorkQueue queue = task.client().queue(name);
            long count = task.await(queue.purgeWaiting());
            task.printer()
                    .print(new OutputEvent.Described(
                            EventType.JOBS_CANCELLED,
                            "Cancelled " + count + (count == 1 ? " waiting job" : " waiting jobs"),
                            List.of("queue", queue.name(), "count", count)));
        });
    }

    private int change(
            EventType done,
            String name,
            @Nullable List<String> ids,
            Function<WorkQueue, CompletableFuture<Long>> all,
            BiFunction<WorkQueue, MessageId, CompletableFuture<Long>> one)
            throws Exception {
        return PeerTask.run(spec(), task -> {
            WorkQueue queue = task.client().queue(name);
            if (ids == null) {
                // The SDK makes one call for each batch, and each call has its own timeout.
                task.printer()
                        .print(new OutputEvent.DeadLettersChanged(
                                done, queue.name(), all.apply(queue).join()));
                return;
            }
            List<MessageId> jobs =
                    ids.stream().map(id -> jobId(queue.name(), id)).distinct().toList();
            List<MessageId> missing = new ArrayList<>();
            for (MessageId job : jobs) {
                if (task.await(one.apply(queue, job)) == 0) {
                    missing.add(job);
                }
            }
            task.printer()
                    .print(new OutputEvent.DeadLettersChanged(done, queue.name(), (long) jobs.size() - missing.size()));
            if (!missing.isEmpty()) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        "UNKNOWN_MESSAGE",
                        "not a dead letter: "
                                + missing.stream().map(MessageId::toString).collect(Collectors.joining(", ")),
                        "list them with: peerlink queue dead " + queue.name());
            }
        });
    }

    private static MessageId jobId(String queue, String typed) {
        MessageId id = MessageId.parse(typed.contains("/") ? typed.toLowerCase(Locale.ROOT) : queue + "/" + typed);
        if (!id.conversation().equals(queue)) {
            throw new IllegalArgumentException(id + " is not a job of queue " + queue);
        }
        return id;
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
