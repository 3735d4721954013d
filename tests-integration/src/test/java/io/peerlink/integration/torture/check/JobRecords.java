package io.peerlink.integration.torture.check;

import io.peerlink.client.JobStatus.Result;
import io.peerlink.integration.torture.history.Event;
import io.peerlink.integration.torture.history.JobEvents;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All records about one job, each list in the order of time. */
final class JobRecords {
    final List<Event> starts = new ArrayList<>();
    final List<Event> settlements = new ArrayList<>();
    final List<Event> receipts = new ArrayList<>();
    /** The attempts in the final status. */
    final List<Event> attempts = new ArrayList<>();

    @Nullable Event status;

    boolean isTrimmed;
    boolean mayBeCancelled;
    /** 0 if the job has no key, or its send was not acknowledged. */
    long orderKey;

    private final long sequence;

    JobRecords(long sequence) {
        this.sequence = sequence;
    }

    void add(Event event) {
        switch (event.kind()) {
            case JOB_SENT -> {
                orderKey = event.number();
                mayBeCancelled = event.extra() == 1;
            }
            case JOB_STARTED -> starts.add(event);
            case JOB_SETTLED -> settlements.add(event);
            case JOB_RECEIPT -> receipts.add(event);
            case JOB_ATTEMPT -> attempts.add(event);
            case JOB_STATUS -> status = event;
            case JOB_TRIMMED -> isTrimmed = true;
            default -> {}
        }
    }

    /** Returns the result that the final status has for a worker's record, or null if that worker has no such attempt. */
    @Nullable Result storedResult(Event ofWorker) {
        return attempts.stream()
                .filter(attempt -> isSameAttempt(attempt, ofWorker))
                .findFirst()
                .map(JobEvents::result)
                .orElse(null);
    }

    static boolean isSameAttempt(Event one, Event other) {
        return one.number() == other.number() && one.other() == other.other();
    }

    /** Describes the attempt in a JOB_STARTED, JOB_SETTLED or JOB_ATTEMPT record. */
    static String describe(Event event) {
        return "attempt " + event.number() + " of job " + event.place() + " at w" + event.other();
    }

    @Override
    public String toString() {
        return "job " + sequence;
    }
}
