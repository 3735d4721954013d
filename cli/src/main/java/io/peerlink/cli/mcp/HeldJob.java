package io.peerlink.cli.mcp;

import io.peerlink.client.Job;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A job that the agent works on. The worker's handler blocks in {@link #hold}, and the SDK extends the lease for that long.
 * Thread-safe.
 */
final class HeldJob {
    /** Runs in the handler as its last step. An exception fails the attempt, with the message as the reason. */
    interface Outcome {
        void apply(Job job) throws AttemptFailedException;
    }

    static final class AttemptFailedException extends Exception {
        private static final long serialVersionUID = 1L;

        AttemptFailedException(String reason) {
            super(reason);
        }
    }

    private final Job job;
    private final Instant finishBy;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final AtomicBoolean shown = new AtomicBoolean();

    HeldJob(Job job, Duration limit) {
        this.job = job;
        this.finishBy = Instant.now().plus(limit).truncatedTo(ChronoUnit.SECONDS);
        outcome.completeOnTimeout(
                retry("the agent did not finish the job within " + limit.toSeconds() + " s"),
                limit.toMillis(),
                TimeUnit.MILLISECONDS);
        job.aborted().thenAccept(reason -> finish(retry(String.valueOf(reason.getMessage()))));
    }

    static Outcome retry(String reason) {
        return job -> {
            throw new AttemptFailedException(reason);
        };
    }

    Job job() {
        return job;
    }

    Instant finishBy() {
        return finishBy;
    }

    /** Returns true if the job was shown before. */
    boolean show() {
        return shown.getAndSet(true);
    }

    boolean isOpen() {
        return !outcome.isDone() && !job.isAborted();
    }

    /** Returns false if the job already has an outcome. */
    boolean finish(Outcome chosen) {
        return outcome.complete(chosen);
    }

    /** Blocks until the job has an outcome or the server ends, and applies the outcome. */
    void hold(CompletableFuture<Outcome> ending) throws AttemptFailedException {
        CompletableFuture.anyOf(outcome, ending).join();
        if (ending.isDone()) {
            finish(shown.get() ? ending.join() : Job::returnToQueue);
        }
        outcome.join().apply(job);
    }
}
