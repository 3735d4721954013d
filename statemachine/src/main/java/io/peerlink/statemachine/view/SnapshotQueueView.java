package io.peerlink.statemachine.view;

import io.peerlink.state.v1.ConversationRecord;
import io.peerlink.state.v1.DurationsRecord;
import io.peerlink.state.v1.GroupRecord;
import io.peerlink.state.v1.JobState;
import io.peerlink.state.v1.NameKind;
import io.peerlink.state.v1.QueueRecord;
import io.peerlink.statemachine.Outcome;
import io.peerlink.statemachine.QueueView;
import io.peerlink.statemachine.QueueView.Durations;
import io.peerlink.statemachine.QueueView.State;
import io.peerlink.statemachine.StateView;
import io.peerlink.statemachine.StateView.MessagesView;
import io.peerlink.statemachine.state.JobRange;
import io.peerlink.statemachine.state.Tables;
import io.peerlink.statemachine.store.KeyCodec;
import io.peerlink.statemachine.store.ReadSnapshot;
import io.peerlink.statemachine.store.RocksStore;
import io.peerlink.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads queues. Each call uses its own snapshot. Thread-safe. */
final class SnapshotQueueView implements QueueView {
    /** The maximum number of rows of expired jobs that the search for the oldest new job skips. */
    private static final int SKIPPED_MAX = 100;

    private final RocksStore store;
    private final RunCache runs;
    private final Predicate<String> hidden;

    SnapshotQueueView(RocksStore store, RunCache runs, Predicate<String> hidden) {
        this.hidden = hidden;
        this.store = store;
        this.runs = runs;
    }

    @Override
    public Optional<Summary> summary(String queue) {
        if (hidden.test(queue)) {
            return Optional.empty();
        }
        try (ReadSnapshot rows = store.snapshot()) {
            return summary(rows, queue);
        }
    }

    @Override
    public List<Summary> of(String peer, String afterQueue, int queuesMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return AccessReader.memberships(rows, peer, NameKind.QUEUE, afterQueue, queuesMax).stream()
                    .flatMap(queue -> summary(rows, queue).stream())
                    .toList();
        }
    }

    @Override
    public List<Summary> all(String afterQueue, int queuesMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return all(rows, afterQueue, queuesMax);
        }
    }

    private static List<Summary> all(Rows rows, String afterQueue, int queuesMax) {
        List<Summary> queues = new ArrayList<>();
        rows.scan(Tables.QUEUES, KeyCodec.after(KeyCodec.name(afterQueue)), KeyCodec.endOfNames(), row -> {
            if (!row.value().getDeleted()) {
                summary(rows, KeyCodec.nameAt(row.key(), 0)).ifPresent(queues::add);
            }
            return queues.size() < queuesMax;
        });
        return queues;
    }

    private static Optional<Summary> summary(Rows rows, String name) {
        byte[] key = KeyCodec.name(name);
        QueueRecord queue = rows.get(Tables.QUEUES, key);
        GroupRecord group = queue == null ? null : rows.get(Tables.GROUPS, key);
        if (queue == null || group == null || queue.getDeleted()) {
            return Optional.empty();
        }
        ConversationRecord jobs = rows.get(Tables.CONVERSATIONS, key);
        return Optional.of(new Summary(
                name,
                new Settings(queue.getMaxAttempts(), queue.getLeaseMs(), queue.getBackoffMs()),
                group.getPrivate(),
                group.getMemberCount(),
                new Counts(
                        queue.getNewJobs() + queue.getRetryJobs() + queue.getTurnJobs(),
                        queue.getDelayedJobs(),
                        queue.getLeasedJobs(),
                        queue.getDeadJobs()),
                new Totals(
                        jobs == null ? 0 : jobs.getLastSequence(),
                        queue.getConfirmedTotal(),
                        queue.getFailedTotal(),
                        queue.getExpiredTotal(),
                        queue.getCancelledTotal()),
                oldestReadyAtMs(rows, name, queue),
                queue.getPaused(),
                queue.getScheduledJobs(),
                group.getRetentionMs(),
                queue.getBlockedJobs(),
                queue.getBlockOnDead(),
                durations(queue.getWaited()),
                durations(queue.getRan())));
    }

    private static Durations durations(DurationsRecord stored) {
        return new Durations(
                IntStream.rangeClosed(0, Durations.BOUNDS_MS.size())
                        .mapToObj(bucket -> bucket < stored.getCountsCount() ? stored.getCounts(bucket) : 0L)
                        .toList(),
                stored.getSumMs());
    }

    /** Compares the first retry, the first new job, and the ordered job whose turn is next. */
    private static long oldestReadyAtMs(Rows rows, String name, QueueRecord queue) {
        JobRange retry = queue.getRetryJobs() == 0
                ? null
                : JobRange.findIndexed(rows, name, JobState.JOB_RETRY, queue.getRetryFrom(), Long.MAX_VALUE);
        JobRange fresh = JobRange.findNew(rows, name, queue, 0);
        for (int skipped = 0; fresh != null && fresh.state() != JobState.JOB_NEW && skipped < SKIPPED_MAX; skipped++) {
            fresh = JobRange.findNew(rows, name, queue, fresh.last() + 1);
        }
        return Stream.of(retry, fresh, JobRange.findTurn(rows, name, queue))
                .filter(Objects::nonNull)
                .mapToLong(row -> row.run().getSentAtMs())
                .min()
                .orElse(0);
    }

    @Override
    public List<MessagesView> jobs(String queue, List<Outcome.LeasedRange> ranges) {
        List<MessagesView> jobs = new ArrayList<>();
        try (ReadSnapshot rows = store.snapshot()) {
            LeasedJobReader reader = new LeasedJobReader(rows, new MessageReader(rows, runs), queue);
            ranges.forEach(range -> reader.read(range, jobs));
        }
        return jobs;
    }

    @Override
    public JobPage list(String queue, State state, long afterSequence, int jobsMax) {
        try (ReadSnapshot rows = store.snapshot()) {
            return new JobListReader(rows, new MessageReader(rows, runs), queue).read(state, afterSequence, jobsMax);
        }
    }

    /** A retried dead letter expires later than its stored message says. */
    static MessagesView withExpiry(MessagesView view, JobRange row) {
        return new MessagesView(
                view.conversation(),
                view.firstSequence(),
                view.sender(),
                view.sentAtMs(),
                row.run().getExpiresAtMs(),
                view.contentType(),
                view.bodies(),
                view.metadata(),
                view.retracted(),
                view.editedAtMs(),
                view.withheld(),
                view.imported(),
                view.version(),
                view.labels());
    }

    @Override
    public DeadLetterPage deadLetters(String queue, long afterSequence, int jobsMax) {
        List<DeadLetter> letters = new ArrayList<>();
        long bytes = 0;
        try (ReadSnapshot rows = store.snapshot()) {
            MessageReader messages = new MessageReader(rows, runs);
            long next = Math.min(afterSequence, Long.MAX_VALUE - 1) + 1;
            JobRange row = JobRange.findDead(rows, queue, next, Long.MAX_VALUE);
            while (row != null) {
                for (next = Math.max(next, row.first()); next <= row.last(); next++) {
                    if (letters.size() == jobsMax || bytes >= StateView.HISTORY_BODY_BYTES_MAX) {
                        return new DeadLetterPage(letters, true);
                    }
                    MessagesView job =
                            Objects.requireNonNull(messages.find(queue, next)).view(next);
                    letters.add(new DeadLetter(
                            job,
                            row.recipient(queue),
                            JobStatusReader.failure(row),
                            row.run().getAtMs()));
                    bytes += job.bodyBytes()
                            + job.metadata().size()
                            + row.run().getReasonBytes().size();
                }
                row = JobRange.findDead(rows, queue, next, Long.MAX_VALUE);
            }
        }
        return new DeadLetterPage(letters, false);
    }
}
