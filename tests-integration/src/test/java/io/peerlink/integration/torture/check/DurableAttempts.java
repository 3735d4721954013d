package io.peerlink.integration.torture.check;

import io.peerlink.client.JobStatus.Result;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.Kind;

/** I24: attempt numbers never fall, restart or exceed the limit, and the final status has every attempt that a worker started. */
final class DurableAttempts extends Invariant {
    DurableAttempts() {
        super("I24 durable attempts", Column.OTHER);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void on(Event event, Ledger before) {
        if (event.kind() == Kind.JOB_STARTED && (event.number() < 1 || event.number() > JobEvents.ATTEMPTS_MAX)) {
            violated(() -> JobRecords.describe(event) + " is outside 1 to " + JobEvents.ATTEMPTS_MAX);
        }
    }

    @Override
    void atEnd(Ledger ledger) {
        for (JobRecords job : ledger.jobs()) {
            Event status = job.status;
            if (status == null) {
                continue;
            }
            if (status.number() != job.attempts.size() || status.number() > JobEvents.ATTEMPTS_MAX) {
                violated(() -> job + " counts " + status.number() + " attempts and lists " + job.attempts.size()
                        + ", with a limit of " + JobEvents.ATTEMPTS_MAX);
            }
            checkStarts(job);
        }
    }

    private void checkStarts(JobRecords job) {
        long seen = 0;
        for (Event start : job.starts) {
            if (JobEvents.isPrefetched(start)) {
                // The routers may not have counted this attempt. If they accepted its result, I22 checks it.
                continue;
            }
            Result stored = job.storedResult(start);
            long highest = seen;
            // A worker that is paused just before it records an attempt records it late. By then the attempt has timed
            // out.
            boolean recordedLate = stored == Result.TIMED_OUT
                    && job.starts.stream()
                                    .filter(other -> other.number() == start.number() && !JobEvents.isPrefetched(other))
                                    .count()
                            == 1;
            if (stored == null) {
                violated(() -> JobRecords.describe(start) + " is missing from the final status");
            } else if (start.number() <= highest && !recordedLate) {
                violated(() -> JobRecords.describe(start) + " started after attempt " + highest);
            }
            seen = Math.max(seen, start.number());
        }
    }
}
