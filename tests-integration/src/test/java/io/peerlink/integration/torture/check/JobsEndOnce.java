package io.peerlink.integration.torture.check;

import io.peerlink.client.JobStatus.Result;
import io.peerlink.client.JobStatus.State;
import io.peerlink.client.Receipt;
import io.peerlink.integration.torture.history.Codes;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.JobEvents.Settlement;
import io.peerlink.integration.torture.history.Kind;
import io.peerlink.integration.torture.history.Names;
import java.util.List;

/** I22: each job ends exactly once, and its receipt, its final status and the workers' records agree. */
final class JobsEndOnce extends Invariant {
    JobsEndOnce() {
        super("I22 jobs end once", Column.OTHER);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.JOB_RECEIPT && !before.job(event).receipts.isEmpty()) {
            violated(() -> before.job(event) + " has a second receipt");
        }
        if (endsJob(event) && before.job(event).settlements.stream().anyMatch(JobsEndOnce::endsJob)) {
            violated(() -> JobRecords.describe(event) + " counted, but another attempt had ended the job");
        }
    }

    private static boolean endsJob(Event event) {
        return event.kind() == Kind.JOB_SETTLED && JobEvents.settlement(event) == Settlement.COUNTED && isFinal(event);
    }

    private static boolean isFinal(Event attempt) {
        return JobEvents.result(attempt) == Result.CONFIRMED || JobEvents.result(attempt) == Result.REJECTED;
    }

    @Override
    void atEnd(Ledger ledger) {
        for (JobRecords job : ledger.jobs()) {
            Event status = job.status;
            if (job.isTrimmed) {
                checkTrimmed(ledger, job);
            } else if (status == null) {
                violated(() -> job + " has no final status");
            } else if (!isJustified(job, status)) {
                violated(() -> job + " is " + JobEvents.state(status) + " after the attempts "
                        + job.attempts.stream().map(JobEvents::result).toList());
            } else {
                checkReceipt(job, JobEvents.state(status));
                checkWorkers(job);
            }
        }
    }

    /** Only the receipt and the workers' records remain of a trimmed job. A dead letter stays until it is purged. */
    private void checkTrimmed(Ledger ledger, JobRecords job) {
        if (!ledger.trims()) {
            violated(() -> job + " is gone, although the run keeps all history");
        } else if (job.receipts.isEmpty()) {
            violated(() -> job + " was trimmed, but has no receipt");
        } else {
            Receipt.Kind kind = Codes.receipt(job.receipts.get(0).code());
            boolean confirmed = job.starts.stream().anyMatch(start -> JobEvents.result(start) == Result.CONFIRMED);
            boolean needsCancellation = kind == Receipt.Kind.FAILED || kind == Receipt.Kind.CANCELLED;
            if ((needsCancellation && !job.mayBeCancelled) || (kind == Receipt.Kind.DELIVERED && !confirmed)) {
                violated(() -> job + " was trimmed with the receipt " + kind);
            }
        }
    }

    /** Returns whether the job has ended, in the state that its attempts and its time to live imply. */
    private static boolean isJustified(JobRecords job, Event status) {
        List<Event> attempts = job.attempts;
        int count = attempts.size();
        if (attempts.stream().limit(Math.max(0, count - 1)).anyMatch(JobsEndOnce::isFinal)) {
            return false;
        }
        Result last = count == 0 ? null : JobEvents.result(attempts.get(count - 1));
        boolean failed = last == Result.RELEASED || last == Result.TIMED_OUT;
        boolean exhausted = count >= JobEvents.ATTEMPTS_MAX;
        boolean dead = last == Result.REJECTED || (failed && exhausted);
        return switch (JobEvents.state(status)) {
            case CONFIRMED -> last == Result.CONFIRMED;
            case DEAD -> dead;
            case EXPIRED -> (count == 0 || (failed && !exhausted)) && status.hash() >= status.extra();
            case CANCELLED -> job.mayBeCancelled && last != Result.CONFIRMED;
            // A cancellation that arrives after the job has failed purges the dead letter.
            case FAILED -> dead && job.mayBeCancelled;
            case READY, DELAYED, LEASED -> false;
        };
    }

    private void checkReceipt(JobRecords job, State state) {
        if (job.receipts.isEmpty()) {
            violated(() -> job + " is " + state + ", but has no receipt");
            return;
        }
        Receipt.Kind kind = switch (state) {
            case CONFIRMED -> Receipt.Kind.DELIVERED;
            case EXPIRED -> Receipt.Kind.EXPIRED;
            case CANCELLED -> Receipt.Kind.CANCELLED;
            default -> Receipt.Kind.FAILED;
        };
        int worker = state == State.EXPIRED || state == State.CANCELLED
                ? Names.UNKNOWN
                : job.attempts.get(job.attempts.size() - 1).other();
        Event receipt = job.receipts.get(0);
        if (Codes.receipt(receipt.code()) != kind || receipt.other() != worker) {
            violated(() -> job + " is " + state + " by worker " + worker + ", but its receipt is "
                    + Codes.receipt(receipt.code()) + " by worker " + receipt.other());
        }
    }

    private void checkWorkers(JobRecords job) {
        for (Event settled : job.settlements) {
            Settlement settlement = JobEvents.settlement(settled);
            Result expected = settlement == Settlement.COUNTED ? JobEvents.result(settled) : Result.TIMED_OUT;
            boolean mayBeUncounted = settlement == Settlement.LEASE_LOST
                    && job.starts.stream()
                            .anyMatch(
                                    start -> JobRecords.isSameAttempt(start, settled) && JobEvents.isPrefetched(start));
            if (settlement != Settlement.UNKNOWN && !mayBeUncounted && job.storedResult(settled) != expected) {
                violated(() -> JobRecords.describe(settled) + " was " + JobEvents.result(settled) + " and " + settlement
                        + ", but the status has " + job.storedResult(settled));
            }
        }
        for (Event attempt : job.attempts) {
            if (JobEvents.result(attempt) != Result.TIMED_OUT
                    && job.starts.stream()
                            .noneMatch(start ->
                                    JobRecords.isSameAttempt(start, attempt) && start.code() == attempt.code())) {
                violated(() -> JobRecords.describe(attempt) + " is " + JobEvents.result(attempt)
                        + ", but the worker did not report that");
            }
        }
    }
}
