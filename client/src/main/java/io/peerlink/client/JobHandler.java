package io.peerlink.client;

/** Runs jobs. Register it with {@link WorkQueue#work}. */
@FunctionalInterface
public interface JobHandler {
    /**
     * Runs one job on the callback executor. A normal return confirms the job. The client extends the lease for as long as the
     * call takes. A job can run more than once, for example after a worker crashed, but only one confirmation counts.
     *
     * <p>A lambda that only starts asynchronous work has returned normally, because Java discards its value. Join the future.
     *
     * @throws Exception to fail this attempt with the exception's message as the reason. The queue retries the job after its
     *     backoff, or makes it a dead letter if this was the last attempt.
     */
    void onJob(Job job) throws Exception;
}
