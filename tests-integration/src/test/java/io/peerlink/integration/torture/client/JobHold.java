package io.peerlink.integration.torture.client;

import io.peerlink.client.JobStatus.Result;
import java.time.Duration;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/** Decides how long the workers of a process run a job, so that the nemesis can interrupt one. Thread-safe. */
final class JobHold {
    private static final Duration LONG_JOB = TortureQueue.LEASE.plusSeconds(1);

    /** Long enough for the nemesis to signal the process. */
    private static final Duration HELD_JOB = Duration.ofSeconds(1);

    private static final Duration HOLD_WAIT = Duration.ofSeconds(3);

    private final SynchronousQueue<JobType> held = new SynchronousQueue<>();

    /** Waits for the next job that will succeed, and keeps it running for a moment. Returns false if none arrives in time. */
    boolean awaitJob() throws InterruptedException {
        return held.poll(HOLD_WAIT.toMillis(), TimeUnit.MILLISECONDS) != null;
    }

    /** Returns how long an attempt must run. A worker calls it once, when the attempt starts. */
    Duration durationOf(JobType type, Result result) {
        Duration usual = type == JobType.LONG ? LONG_JOB : Duration.ZERO;
        return result == Result.CONFIRMED && held.offer(type) ? usual.plus(HELD_JOB) : usual;
    }
}
