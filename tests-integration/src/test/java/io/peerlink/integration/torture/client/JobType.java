package io.peerlink.integration.torture.client;

import io.peerlink.client.JobStatus.Result;
import java.time.Duration;

/** The behaviour that a job requests from its worker. The job's body is the name of the type. */
enum JobType {
    SUCCEEDS,
    FAILS_TWICE,
    ALWAYS_FAILS,
    REJECTED,
    /** Runs longer than the lease, so the SDK must extend it. */
    LONG,
    /** Has a short time to live, and succeeds if a worker gets it in time. */
    URGENT,
    /** Has a short time to live, and requests a retry delay that ends after the job has expired. */
    EXPIRES;

    /** The retry delay of {@link #EXPIRES}. */
    static final Duration LATE_RETRY = JobProducer.SHORT_TTL.multipliedBy(2);

    /** Returns the type of the producer's nth job. Any 20 consecutive jobs include every type. */
    static JobType of(long turn) {
        return switch ((int) (turn % 20)) {
            case 1, 11 -> FAILS_TWICE;
            case 3 -> EXPIRES;
            case 5 -> REJECTED;
            case 7 -> LONG;
            case 13 -> URGENT;
            case 15 -> ALWAYS_FAILS;
            default -> SUCCEEDS;
        };
    }

    boolean hasShortTtl() {
        return this == URGENT || this == EXPIRES;
    }

    Result resultOf(int attempt) {
        return switch (this) {
            case SUCCEEDS, LONG, URGENT -> Result.CONFIRMED;
            case FAILS_TWICE -> attempt > 2 ? Result.CONFIRMED : Result.RELEASED;
            case ALWAYS_FAILS, EXPIRES -> Result.RELEASED;
            case REJECTED -> Result.REJECTED;
        };
    }
}
