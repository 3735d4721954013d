package io.peerlink.integration.torture.check;

import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import io.peerlink.integration.torture.history.JobEvents.Settlement;
import java.util.HashMap;
import java.util.Map;

/**
 * I34: a job is leased only after all earlier jobs of its order key have ended. The final statuses must show that by the cluster clock. The
 * workers' records must agree, except for attempts that lost their lease. They also cover trimmed jobs.
 */
final class OrderedKeys extends Invariant {
    OrderedKeys() {
        super("I34 ordered keys", Column.OTHER);
    }

    @Override
    boolean needsFinishedRun() {
        return true;
    }

    @Override
    void atEnd(Ledger ledger) {
        Map<Long, Long> endedMs = new HashMap<>();
        Map<Long, Long> heldNanos = new HashMap<>();
        for (JobRecords job : ledger.jobs()) {
            if (job.orderKey == 0) {
                continue;
            }
            long ended = endedMs.getOrDefault(job.orderKey, Long.MIN_VALUE);
            long held = heldNanos.getOrDefault(job.orderKey, Long.MIN_VALUE);
            if (job.attempts.stream().anyMatch(attempt -> attempt.hash() < ended)
                    || job.starts.stream().anyMatch(start -> start.nanos() < held)) {
                violated(() -> job + " began before an earlier job of key " + job.orderKey + " had ended");
            }
            if (job.status != null) {
                endedMs.merge(job.orderKey, job.status.hash(), Math::max);
            }
            for (Event settled : job.settlements) {
                if (JobEvents.settlement(settled) == Settlement.COUNTED) {
                    job.starts.stream()
                            .filter(start -> JobRecords.isSameAttempt(start, settled))
                            .findFirst()
                            .ifPresent(start -> heldNanos.merge(job.orderKey, start.nanos(), Math::max));
                }
            }
        }
    }
}
