package io.peerlink.integration.torture.history;

import io.peerlink.client.JobStatus;
import io.peerlink.client.Receipt;
import java.util.List;

/**
 * Encodes and decodes the records about the run's queue. In each of them, {@code place} is the job's sequence. A worker has the
 * number of its client process, plus {@link #FIRST_HTTP_WORKER} if it uses HTTP.
 */
public final class JobEvents {
    /** The queue's attempt limit. It is below 10, so that a job's status lists every attempt. */
    public static final int ATTEMPTS_MAX = 4;

    public static final int FIRST_HTTP_WORKER = 1_000;

    private static final List<JobStatus.Result> RESULTS = List.of(JobStatus.Result.values());
    private static final List<JobStatus.State> STATES = List.of(JobStatus.State.values());
    private static final List<Settlement> SETTLEMENTS = List.of(Settlement.values());

    /** The routers' response to a worker's result. */
    public enum Settlement {
        COUNTED,
        LEASE_LOST,
        UNKNOWN
    }

    private JobEvents() {}

    private static Event of(Kind kind, long job) {
        return Event.of(kind, Op.NONE, -1, -1, 0).place(job);
    }

    public static Event sent(long job) {
        return of(Kind.JOB_SENT, job);
    }

    /** @param key the number of the job's order key, or 0 if it has none */
    public static Event sent(long job, int key, boolean willBeCancelled) {
        return sent(job).number(key).extra(willBeCancelled ? 1 : 0);
    }

    public static Event started(long job, int worker, int attempt, JobStatus.Result intended) {
        return of(Kind.JOB_STARTED, job).other(worker).number(attempt).code(RESULTS.indexOf(intended));
    }

    /** Marks the start of a job that was prefetched. If its lease times out, the routers may not count the attempt. */
    public static Event prefetched(Event started) {
        return started.extra(1);
    }

    public static boolean isPrefetched(Event started) {
        return started.extra() == 1;
    }

    public static Event settled(long job, int worker, int attempt, JobStatus.Result result, Settlement settlement) {
        return of(Kind.JOB_SETTLED, job)
                .other(worker)
                .number(attempt)
                .code(RESULTS.indexOf(result))
                .extra(SETTLEMENTS.indexOf(settlement));
    }

    public static Event receipt(long job, Receipt.Kind kind, int worker) {
        return of(Kind.JOB_RECEIPT, job).other(worker).code(Codes.of(kind));
    }

    public static Event attempt(long job, int worker, int attempt, JobStatus.Result result, long fromMs, long untilMs) {
        return of(Kind.JOB_ATTEMPT, job)
                .other(worker)
                .number(attempt)
                .code(RESULTS.indexOf(result))
                .hash(fromMs)
                .extra(untilMs);
    }

    public static Event status(long job, JobStatus.State state, int attempts, long endedMs, long expiresMs) {
        return of(Kind.JOB_STATUS, job)
                .code(STATES.indexOf(state))
                .number(attempts)
                .hash(endedMs)
                .extra(expiresMs);
    }

    public static Event trimmed(long job) {
        return of(Kind.JOB_TRIMMED, job);
    }

    /** Returns the result in a JOB_STARTED, JOB_SETTLED or JOB_ATTEMPT record. */
    public static JobStatus.Result result(Event event) {
        return RESULTS.get(event.code());
    }

    public static Settlement settlement(Event settled) {
        return SETTLEMENTS.get((int) settled.extra());
    }

    public static JobStatus.State state(Event status) {
        return STATES.get(status.code());
    }
}
